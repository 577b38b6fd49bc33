"""Turns: what each entry waits for, from whom, and who is told. Begin with `turns.py`."""
