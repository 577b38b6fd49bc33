"""The list, the forms and the entry page of a register of transfers.

Begin with `pages.py`. The API imports `lookups.py`.
"""
