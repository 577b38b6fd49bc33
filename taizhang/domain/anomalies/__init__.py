"""Anomalies in records: listed for people to review, read by no score.

The app is layered above the assessments, so that the import rules keep a score from ever reading it.
"""
