"""The two small languages of rule files.

`conditions.py` reads the conditions of rule packs into `expressions.py`, and `formulas.py` reads the formulas of
registers into `terms.py`.
"""
