"""Import rosters: the members of branches, as their offices list them.

Begin with `import_kind.py`, which names the steps: `roster.py` reads the rows, `members.py` compares them with the
register, and `changes.py` and `posts.py` write them. `organizations/` uses these steps for the rosters among its files.
Pages import only the comparison and export of the national record (`exchange.py`, `actions/`) and the headings.
"""
