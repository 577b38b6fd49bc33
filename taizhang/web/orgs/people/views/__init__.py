"""Show a person, enter and change one, and reveal protected items with a logged reason."""
