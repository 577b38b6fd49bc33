"""Transfers: registers in which a letter sends a member to another branch, or out of the district.

Begin with `procedure.py`, and with `shapes.py`, which says what the fields and steps of such a register mean.
`agreement.py` plans the entries for moves that were made on the roster.
"""
