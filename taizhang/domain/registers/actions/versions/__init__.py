"""Actions on registers and their versions. Begin with `publication.py`."""
