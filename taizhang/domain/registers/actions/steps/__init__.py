"""Actions on steps. Begin with `take_step` in `steps.py`."""
