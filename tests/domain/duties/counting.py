"""Count the completion of the duties below a path, as the API does."""

from taizhang.domain.duties.measures import find_counted_duties, grouped


def completions(path, period, *, on, by="", due_so_far=False):
    """Return the completion of each group."""
    return grouped(find_counted_duties(path, period, on=on, due_so_far=due_so_far), on, by, path)


def completion(path, period, **options):
    """Return only the duties met of those owed."""
    return {key: each.met for key, each in completions(path, period, **options).items()}
