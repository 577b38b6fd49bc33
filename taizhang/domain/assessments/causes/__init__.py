"""Why a score or a grade is not better. The pages, the circulars and the self-report give the same causes."""
