"""Registers as workbooks, for download and for import.

Begin with `sheets.py`, which writes a workbook, also for archives. The pages of imports use `previews.py` and
`destinations.py`.
"""
