"""Actions on letters of transfer, and on the members whom they move."""
