"""The two promises: programs see what the record says, and the data in tests/releases opens."""
