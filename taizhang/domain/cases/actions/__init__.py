"""Actions on cases and offers of help."""
