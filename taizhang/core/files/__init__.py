"""Write and read files: the encrypted ones of the data folder, and workbooks.

Begin with `encrypted_files.py`, which builds on `encrypted_streams.py`. `file_locks.py` locks files between machines,
`backup_record.py` notes how the last backup went. `workbooks.py` writes Excel workbooks, and `table_workbooks.py` those
with long tables.

Every higher layer may import any file here.
"""
