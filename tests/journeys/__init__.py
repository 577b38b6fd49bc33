"""Whole procedures as their users carry them out: in a browser, in the demo, and over years."""
