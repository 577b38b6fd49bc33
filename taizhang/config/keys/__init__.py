"""Check and replace the keys of an installation."""
