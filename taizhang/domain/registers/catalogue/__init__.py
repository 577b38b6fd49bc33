"""The registers that are being kept.

`versions.py` finds their versions, `year_end.py` those that end with a year, and `sealing.py` those that hold personal
details.
"""
