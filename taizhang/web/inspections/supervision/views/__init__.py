"""Pages of supervision groups and of the versions of who supervises whom."""
