"""The entries of a register as a table, board, timeline or charts. Begin with `table.py`."""
