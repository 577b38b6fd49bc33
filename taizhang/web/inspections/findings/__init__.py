"""Pages of findings: what is not as it should be, how it is put right, and the letters about it."""
