"""Steps: who takes and confirms them, when they are possible, and what they close. Begin with `rules.py`."""
