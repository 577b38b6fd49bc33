"""Entries: who keeps them, who may change them, and which are duplicates or doubtful.

Begin with `rights.py`. `rules.py` is the part of a procedure that takes part in the actions on entries.
"""
