"""Every indicator is the same wherever it is shown."""
