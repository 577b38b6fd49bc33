"""Propose a meaning for the columns whose headings are unknown, but whose cells hold stages or days.

`ask_about_columns` samples each such column. It offers the present stage if enough cells name stages. Otherwise it
offers the steps whose place in the order fits the column's dates, those with the most similar names first.
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from itertools import pairwise
from typing import Any

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.cells import name_some, shorten_cell
from taizhang.domain.imports.finder.places import unread_columns
from taizhang.domain.procedures.admission.imports.cases import Case
from taizhang.domain.procedures.admission.imports.stages import index_stage_words
from taizhang.domain.procedures.admission.imports.vocabulary import STAGE, has_word, is_barred, list_step_words
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import STEP, EntryReading
from taizhang.kernel.errors import Refused
from taizhang.kernel.tables.cells import readable_text
from taizhang.kernel.tables.corrections import LEFT_OUT
from taizhang.kernel.tables.table import Table
from taizhang.kernel.tables.values import read_day
from taizhang.kernel.tables.vocabulary import plain_word, says_nothing

SAMPLED = 200  # The number of cells by which a column is judged.
MOST_OFFERED = 4
MOSTLY = 0.8
# The least share of a column's cells that must hold known words for it to count as a column of stages.
SHARE_OF_ONE_STAGE = 0.5
SHARE_OF_SEVERAL_STAGES = 0.25
LEAST_LIKENESS = 0.5  # A single word that occurs in the names of more than two steps scores less than this.


def ask_about_columns(
    reading: EntryReading, definition: RegisterDefinition, cases: Sequence[Case]
) -> Iterator[Question]:
    """Yield a question for each unrecognised column that seems to hold stages, or the days of a step.

    The answer is stored like any correction of a column's meaning, and is reused for the next file.
    """
    if reading.is_export:
        return
    asked = set()  # An answer also applies to other tables with the same headings.
    for table in reading.tables:
        table_cases = [case for case in cases if case.typed.row.table is table]
        for column, title in unread_columns(table):
            if (table.head.titles, column) in asked or not _is_open(table, column):
                continue
            cells = _read_cells(table_cases, column)
            options = _propose_stage(definition, table, cells) or _propose_steps(reading, definition, title, cells)
            if not options:
                continue
            asked.add((table.head.titles, column))
            text = gettext("What does the column “%(title)s” hold?") % {"title": title}
            examples = dict.fromkeys(shorten_cell(readable_text(cell).partition(" ")[0]) for cell in cells.values())
            yield Question(
                table.answer_key("meaning", column),
                text,
                len(cells),
                (*options, (LEFT_OUT, gettext("Do not store this column"))),
                file=table_cases[0].typed.row.label,
                example=name_some(list(examples)),
            )


def _is_open(table: Table, column: int) -> bool:
    """Check whether to ask about `column`: it is visible, storable, not about plans, and has no chosen meaning."""
    heading = "".join(table.head.parts[column])
    if not heading or column in table.original.hidden_columns or table.choice("meaning", column):
        return False
    return not is_barred(heading) and not has_word(heading, "planned")


def _read_cells(cases: Sequence[Case], column: int) -> dict[Case, Any]:
    """Return a sample of the non-empty cells in `column`, keyed by case."""
    cells = {}
    for case in cases:
        row = case.typed.row.table.sheet.rows[case.typed.row.number - 1]
        if column < len(row) and not says_nothing(readable_text(row[column])):
            cells[case] = row[column]
        if len(cells) == SAMPLED:
            break
    return cells


def _propose_stage(definition: RegisterDefinition, table: Table, cells: Mapping[Case, Any]) -> list[tuple[str, str]]:
    """Return "Present stage" as a possible meaning of an unrecognised column, if enough `cells` name a stage.

    Not every cell has to, because an office may use stage names of its own. Return an empty list if `table` already has
    a stage column.
    """
    step_by_word = index_stage_words(definition)
    named = [code for cell in cells.values() if (code := step_by_word.get(plain_word(readable_text(cell))))]
    least_share = SHARE_OF_SEVERAL_STAGES if len(set(named)) > 1 else SHARE_OF_ONE_STAGE
    if STAGE in table.head.columns or not named or len(named) < least_share * len(cells):
        return []
    return [(STAGE, gettext("Present stage"))]


def _propose_steps(
    reading: EntryReading, definition: RegisterDefinition, title: str, cells: Mapping[Case, Any]
) -> list[tuple[str, str]]:
    """Return the steps whose dates an unrecognised column may hold, as options for a question.

    A step must have no column yet, and the dates must fit its position in the sequence. In addition, they must lie
    between known dates, or `title` must resemble the step's name.
    """
    days = {}
    for case, cell in cells.items():
        with suppress(Refused):
            days[case] = read_day(cell, reading.today).day
    if not days or len(days) < MOSTLY * len(cells):
        return []
    ordered_codes = [code for code, step in definition.steps.items() if not step.between]
    likenesses = _rate_heading(definition, title)
    rated = {}
    for index, code in enumerate(ordered_codes):
        if next(iter(days)).has_column(code):
            continue
        fits, is_enclosed = _compare_days(days, ordered_codes[:index], ordered_codes[index + 1 :])
        if fits and (likenesses[code] >= LEAST_LIKENESS or is_enclosed):
            rated[code] = likenesses[code]
    best = sorted(rated, key=lambda code: -rated[code])[:MOST_OFFERED]
    text = gettext("The day of “%(step)s”")
    return [(f"{STEP}{code}", text % {"step": definition.steps[code].label.zh}) for code in best]


def _rate_heading(definition: RegisterDefinition, title: str) -> dict[str, float]:
    """Score how much the heading `title` resembles the names of each step. Words common to many steps count less."""
    words = list_step_words(definition, "steps")
    stages = list_step_words(definition, "stages")
    shared = {}
    for code, step in definition.steps.items():
        names = [step.label.zh, *words.get(code, ()), *stages.get(code, ())]
        shared[code] = _list_pairs(title) & {pair for name in names for pair in _list_pairs(name)}
    counts = Counter(pair for pairs in shared.values() for pair in pairs)
    return {code: sum(1 / counts[pair] for pair in pairs) for code, pairs in shared.items()}


def _compare_days(days: Mapping[Case, date], earlier: Collection[str], later: Collection[str]) -> tuple[bool, bool]:
    """Check how well the dates `days` of a column fit between each row's `earlier` and `later` steps.

    Return two flags. The first says that most dates fit. The second says that at least half fit and have a dated step
    on both sides.
    """
    fitting = 0
    enclosed = 0
    for case, day in days.items():
        before = [other for code, other in case.typed.steps.items() if code in earlier]
        after = [other for code, other in case.typed.steps.items() if code in later]
        if max(before, default=day).replace(day=1) <= day and day.replace(day=1) <= min(after, default=day):
            fitting += 1
            enclosed += bool(before and after)
    return 2 * fitting > len(days), 2 * enclosed >= len(days)


def _list_pairs(text: str) -> set[str]:
    """Return the pairs of adjacent characters in `text`, which approximate the words of a Chinese text."""
    return {first + second for first, second in pairwise(plain_word(text))}
