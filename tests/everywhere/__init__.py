"""Rules that hold across all subjects: the permission matrix, the crawls, the invariants and the refusals."""
