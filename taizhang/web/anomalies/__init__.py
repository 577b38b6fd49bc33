"""Anomalies: what looks odd in records, for people to review."""
