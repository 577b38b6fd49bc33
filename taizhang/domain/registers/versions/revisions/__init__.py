"""Write the next version of a definition from single changes. Begin with `revisions.py`."""
