"""Safe opening of uploaded files, and naming of the files that users download.

Every uploaded zip archive, including each workbook and Word file, must be opened through `archives.py`. `files.py`
decodes text and builds file names, and `sheet_rows.py` writes the rows of exports. The tables in uploaded files are
read by `taizhang.kernel.tables`.

Other packages may import any of its modules.
"""
