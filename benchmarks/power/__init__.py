"""Simulate whole reproductions of the three papers at scale paper, in worlds whose truth is known.

``spreads`` measures how runs scatter, ``scores`` draws simulated runs, ``worlds`` says which claims are true, and
``reproductions`` judges them with the library's own calibration, tests and corrections. No real result enters, except
through its scatter.
"""
