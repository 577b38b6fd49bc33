"""The one list of those who are behind, with its reminder."""
