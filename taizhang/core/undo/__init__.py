"""Record which rows an action writes, so that it can be undone as a whole, as an import or a merge can.

Begin with `row_log.py`, whose `RowLog` records the rows. `undoing.py` restores them unless later changes depend on
them, which `obstacles.py` puts into words. `Journal` in `journal.py` does both for an action whose writes must be
undone in order.

Other packages may import all of these files.
"""
