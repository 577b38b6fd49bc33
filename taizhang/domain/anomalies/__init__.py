"""Anomalies in records, such as a reused picture, which are listed for people to explain and judge.

Begin with `detection.py`, which finds them, and `actions.py`, which stores them. Higher layers may import these two and
`models.py`. The app stands above the assessments in the order of imports, so that no score can read it.
"""
