"""Who supervises whom: groups, what each has in its charge, and the versions of it."""
