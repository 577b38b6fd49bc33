"""The subjects of the search box that belong to no module, one in each file."""
