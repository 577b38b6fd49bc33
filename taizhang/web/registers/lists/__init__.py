"""The entries of a register as a table, board, timeline or charts.

Begin with `selection.py`, which applies the filter, and then read `table.py`. Other code gets a selection from
`select_entries` in `procedure_pages.py`, so that it has the conditions of the register's procedure.
"""
