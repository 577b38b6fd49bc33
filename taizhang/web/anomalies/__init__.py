"""The pages on which anomalies are listed, explained and judged.

Begin with `views.py`. Other packages import `additions.py`, which lists the open anomalies of an assessed period,
`decisions.py`, which puts explained ones on the to-do page, and `labels.py`.
"""
