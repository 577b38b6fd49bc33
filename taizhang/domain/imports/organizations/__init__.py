"""A whole district from the workbooks that its offices keep: organisations, members and posts in one act."""
