"""The engine of all imports, which reads a file, previews its effect, and applies it completely or not at all.

Begin with `ImportKind` in `kinds.py`, which says what a kind of import supplies, then read `actions/import_runs.py`.
The engine depends on no kind: `rosters/` and `organizations/` are ordinary kinds, which `apps.py` registers.

A kind imports `kinds.py`, `cells.py`, `table_views.py`, `results.py`, `masks.py`, `date_orders.py`, `files/`,
`comparison.py`, `checks/questions.py`, `checks/unread_columns.py` and `finder/`. Pages and commands also import
`actions/`, `answers.py`, `previews/` and `corrections/`.
"""
