"""Procedures: what admission, transfers and the roster add to the engine of registers."""
