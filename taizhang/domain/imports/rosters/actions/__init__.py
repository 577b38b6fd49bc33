"""Export the items of the national record."""
