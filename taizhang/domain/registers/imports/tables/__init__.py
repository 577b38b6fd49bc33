"""Find the tables of a register in a workbook, and say which column holds what. No cell is read as a value yet.

Begin with `reader.py`, and then read `columns.py`. Exports and forms import `columns.py`, `months.py` and
`exports.py` too, so that they write the headings that an import knows.
"""
