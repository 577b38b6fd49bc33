"""The meetings to which steps point."""
