"""Refuse, before anything is trained, a result that the planned runs could not give."""
