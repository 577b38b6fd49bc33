"""Compare the rows of a register's list with its entries: which entry each row means, and what it changes.

Begin with `matches.py`, and then read `values.py` and `progress.py`. This package is for the import itself, and for
the import rules of procedures.
"""
