"""Entries: who keeps them, who may change them, and which are duplicates or doubtful. Begin with `rights.py`."""
