"""Burden: what organisations are asked to do besides their duties, and how much work all of it is."""
