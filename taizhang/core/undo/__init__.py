"""Remember which rows an action writes, so that all of it can be undone, as with an import or a merge.

`row_log.py` records the rows, and `undoing.py` restores them unless something has been built on them. `journal.py` does
the same for an action that writes in several steps.
"""
