"""Import rosters, the spreadsheets in which offices list the members of their branches.

Begin with `import_kind.py`, which names the steps. `roster.py` parses the rows into `RosterRow` objects, `members.py`
compares them with the register and makes a `RosterPlan`, and `changes.py` and `posts.py` store it. `corrections.py`
keeps what people have corrected since the last import.

`imports/organizations/` reuses these steps for the rosters among its files. Pages import only the headings, and the
comparison and export of the national record (`exchange.py`, `actions/`).
"""
