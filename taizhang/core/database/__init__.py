"""Use PostgreSQL faster than Django does by default.

Begin with `bulk.py`, which writes many rows at once. `plain_rows.py` reads many, `planner.py` configures the query
planner, and `timestamps.py` speeds up the reading of timestamps.

Every higher layer may import any file here.
"""
