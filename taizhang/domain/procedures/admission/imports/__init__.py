"""Import a list of applicants: its headings and stages, its people, and what the roster says about them."""
