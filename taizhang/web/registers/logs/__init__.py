"""The logs of entries: their cards, forms and lists.

Begin with `cards.py`, which builds the logs on the page of an entry. The views and workbooks of registers import these
files.
"""
