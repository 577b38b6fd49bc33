"""Pages to save, name, share and remove filters."""
