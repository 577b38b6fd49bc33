"""What several commands share: importing files, explaining failures, and the shell.

The commands themselves are in `taizhang.config.commands`. `failures.py` turns an error of the database or a disk into a
message for the operator, and `file_imports.py` serves the commands that import a table.
"""
