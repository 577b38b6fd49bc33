"""The page that inspectors take along: it opens and takes answers where there is no signal."""
