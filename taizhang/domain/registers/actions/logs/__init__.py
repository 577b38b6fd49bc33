"""Actions on the rows of logs. Begin with `rows.py`."""
