"""The pages on which records of people are merged, told apart or withdrawn."""
