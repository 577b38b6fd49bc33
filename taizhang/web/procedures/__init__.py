"""What admission, transfers and the roster add to the pages of registers."""
