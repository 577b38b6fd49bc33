"""Recounts: what visits found of what records had reported."""
