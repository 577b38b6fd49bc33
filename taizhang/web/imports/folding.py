"""Choose the rows of a table that its page draws: few enough for any browser, and any row on request."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from math import ceil

from taizhang.domain.imports.table_views import CHANGED

FEW_ROWS = 30  # a table of no more is drawn whole
# Of a longer one.
FIRST_ROWS = 12
LAST_ROWS = 2
MOST_OF_A_KIND = 60  # rows that stand out in the same way
MOST_CHANGED = 300  # rows; nothing should change unseen
OPENED_ROWS = 100  # that one click unfolds
USUAL_COLUMNS = 30  # a table of twice as many gets half of these rows
SHORTEST_FOLD = 3  # rows; fewer are drawn instead


def choose_rows(kinds: Mapping[int, str], opened: Iterable[int], columns: int) -> set[int]:
    """Return the rows to draw. `kinds` says of each row how it stands out, if at all; `opened` begin a stretch."""
    numbers = list(kinds)
    if len(numbers) <= FEW_ROWS:
        return set(numbers)
    chosen = {*numbers[:FIRST_ROWS], *numbers[-LAST_ROWS:]}
    seen = Counter[str]()
    weight = ceil(columns / USUAL_COLUMNS) or 1
    for number, kind in kinds.items():
        seen[kind] += weight
        if kind and seen[kind] <= (MOST_CHANGED if kind == CHANGED else MOST_OF_A_KIND):
            chosen.add(number)
    for first in opened:
        chosen.update([number for number in numbers if number >= first][: ceil(OPENED_ROWS / weight)])
    short = (fold for fold in list_folds(numbers, chosen) if len(fold) < SHORTEST_FOLD)
    return chosen.union(*list(short)[: MOST_OF_A_KIND // weight])


def list_folds(numbers: Iterable[int], chosen: Collection[int]) -> list[list[int]]:
    """Return the stretches of rows that are not drawn."""
    folds: list[list[int]] = [[]]
    for number in numbers:
        if number not in chosen:
            folds[-1].append(number)
        elif folds[-1]:
            folds.append([])
    return [fold for fold in folds if fold]
