"""Formulas, lights and the order of steps, calculated as of a day. Begin with `EntryState` in `states.py`."""
