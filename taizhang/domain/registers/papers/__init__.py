"""Word forms that are filled from the entries of a register."""
