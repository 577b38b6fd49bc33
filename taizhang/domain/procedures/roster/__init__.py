"""The roster: registers whose entries change it, or follow it.

Begin with `procedure.py`. `actions/memberships.py` changes the roster when a step says so. In the other direction,
`itineraries.py` calculates where an entry belongs, and `actions/entries.py` moves or closes it.
"""
