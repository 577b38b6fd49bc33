"""The laws that hold for every indicator. Each file checks one of them for the whole catalogue."""
