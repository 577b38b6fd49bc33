"""Actions on entries. Begin with `entries.py`."""
