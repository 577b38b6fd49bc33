"""The checks that apply to every kind of import, and the questions that they raise.

Begin with `rules.py`, which lists the checks. Its `check_views` returns the `Findings` of a file.

The import engine uses `rules.py`, `doubts.py`, `dropped_columns.py`, `hidden_rows.py` and `omissions.py`. An importer
may ask the questions of `questions.py` and `unread_columns.py` itself.
"""
