"""Find the organisation that a row of a file means."""
