"""The columns of an office's list: what each holds, and which field it becomes.

Begin with `columns.py`. `evidence.py` proposes a type for a column, and `fields.py` writes its field. Drafting,
imports and the pages that add a column may import any file.
"""
