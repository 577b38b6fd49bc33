"""Preview, apply, cancel and undo imports."""
