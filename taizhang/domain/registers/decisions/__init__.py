"""Work out which values of a register entry were made final by a step, and how they were corrected afterwards.

A step makes values final if it involves a vote or a printed document, or finishes the entry. None of this is stored. It
is derived from the register's definition, and from an entry's corrections and log rows. Begin with `load_decisions` in
`history.py`, which returns `Decisions`. `scope.py` determines which values each step makes final.

Other packages import from `history.py`, `scope.py`, `sentences.py` and `votes.py`.
"""
