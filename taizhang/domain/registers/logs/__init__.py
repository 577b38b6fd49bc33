"""Logs, the dated rows below an entry: their changes, rights and summaries. Begin with `changes.py`."""
