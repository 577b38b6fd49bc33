"""Formulas, lights and the order of steps, calculated as of a day.

Begin with `EntryState` and `load_states` in `states.py`, which the rest of registers works with. `expressions.py`
calculates the same formulas in the database, for long lists.
"""
