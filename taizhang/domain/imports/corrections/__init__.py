"""The workbook of corrections: a sent file with the faults of each row, which the user corrects and uploads again.
`workbooks.py` writes it, and is the only file that pages import. `returns.py` joins what comes back with the rest
of the first file."""
