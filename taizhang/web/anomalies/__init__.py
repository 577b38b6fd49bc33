"""The pages on which anomalies are listed, explained and judged.

Begin with `views.py`. Other packages import only `additions.py`, which lists the open anomalies of an assessed period.
"""
