"""The pages of review meetings, at which secretaries report and a panel rates them anonymously.

Begin with `urls.py`. `ratings.py` is the overview, `lists.py` lists meetings and results, and `views/` runs a meeting.

Other packages import `lookups.py` to find meetings and reports, `ratings.py` to add a card to the overview, and
`lines.py` for the to-do list.
"""
