"""Cases: complaints, suggestions, requests for a correction, and calls for support and offers of help.

Each case has a number, an office that must answer it, and a deadline. Begin with `kinds.py`, which has the states and
the moves between them, and then read `actions/cases.py`. Other apps may import the actions, `kinds.py`, `models.py`,
`queries.py` and `texts.py`.

The models of `taizhang.domain.second_looks` are also here, with their rules of tracking, merging and retention, because
their tables belong to this app.
"""
