"""Work out which values of a register entry were made final by a step, and how they were corrected afterwards.

A step makes values final if it involves a vote or a printed document, or finishes the entry. None of this is stored. It
is derived from the register's definition, and from an entry's corrections and log rows. Begin with `load_decisions` in
`history.py`, which returns `Decisions`. `scope.py` determines which values each step makes final.

`votes.py` holds what a meeting has voted on, and `resubmissions.py` finds the changes since a step was sent back.

Other packages import from all modules.
"""
