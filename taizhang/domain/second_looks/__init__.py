"""Second looks: the district's verdicts on approved records, and the reading of records by peers.

Its models belong to the app `cases`. Begin with `queries.py` and `actions/verdicts.py`.
"""
