"""Constants and steps that several test files share."""


def told(scores):
    """The same of what came as columns."""
    columns = (scores.units, scores.complete, scores.grade, scores.rank, scores.size)
    rows = zip(*(column.tolist() for column in columns), strict=True)
    return [
        (None if units < 0 else units, whole, grade, rank or None, size) for units, whole, grade, rank, size in rows
    ]
