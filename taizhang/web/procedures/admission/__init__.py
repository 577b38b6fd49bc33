"""The pages of a register of applicants."""
