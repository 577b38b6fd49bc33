"""Remember which rows an action writes, so that all of it can be undone. Begin with `undoing.py`."""
