"""Actions that keep entries and the roster in agreement."""
