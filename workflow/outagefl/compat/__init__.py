"""Keeps plug-ins, programs and configurations of earlier releases working. ``aliases`` lists all old names."""
