"""Actions on applicants and their admission."""
