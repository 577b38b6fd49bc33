"""The forms, the list and the numbers of a register of applicants.

Begin with `pages.py`. The home page imports `matches.py`, and the API `probationers.py`.
"""
