"""The two promises: old programs keep working, and the data in tests/releases opens."""
