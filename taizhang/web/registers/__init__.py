"""The pages that every register has: its list, its entries, their forms, and its settings.

Begin with `views/registers.py` and `views/entries.py`. These pages never ask which kind of register they serve; what
only admission, transfers or the roster show reaches them through `procedure_pages.py`. Other subjects mostly import
`lookups.py`, which finds the registers and entries that a user may see.
"""
