"""Draft a register from the workbook in which an office keeps its list.

Begin with `drafts.py`, which proposes the register. `definition.py` writes its file, and `conversion.py` publishes
that as part of the import of the rows. The app registers this kind of import, and the pages of a draft import the
keys of its answers.
"""
