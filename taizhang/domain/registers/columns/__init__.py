"""The columns of an office's list: what each holds, and which field it becomes. Begin with `columns.py`."""
