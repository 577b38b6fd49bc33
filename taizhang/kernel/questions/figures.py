"""Keep the rows and columns of a table that a question is about, as lines of its text."""

import re
from collections.abc import Sequence

from taizhang.kernel.questions.marks import GAPS, LETTERS, SENTENCE_ENDS, is_sign, read_marks
from taizhang.kernel.questions.paragraphs import ANSWER, REMARK_LABELS, TEXT_LABEL

BAR = "｜"  # also at the ends of a line, so that no first cell is taken for the number of a question
LONGEST_CELL, SHORTEST_STATEMENT = 30, 8  # characters
OPTION = re.compile(rf"[（(]?[{LETTERS}Ａ-Ｈ]\s*[.．、:：)）]")


def write_figures(rows: Sequence[Sequence[str]]) -> list[str] | None:
    """Return a line for each row of a table of figures; nothing if a table only lays out questions or options."""
    cells = [[" ".join(str(cell).split()) for cell in row] for row in rows]
    filled = [[cell for cell in row if cell] for row in cells]
    if sum(len(row) > 1 for row in filled) < 2 or any(_belongs_to_paper(row) for row in filled if row):
        return None
    if all(row[0].removeprefix("选项") in tuple(LETTERS) for row in filled if row):
        return None
    return [f"{BAR}{BAR.join(row)}{BAR}" for row in cells if any(row)]


def _belongs_to_paper(row: Sequence[str]) -> bool:
    """Return whether a row holds a question, an option or an answer."""
    is_labelled = any(label.fullmatch(f"{row[0]}：") for label in (TEXT_LABEL, ANSWER, *REMARK_LABELS.values()))
    is_judged = is_sign(row[-1]) and max(map(len, row)) >= SHORTEST_STATEMENT
    return is_labelled or is_judged or any(map(_is_written_out, row))


def _is_written_out(cell: str) -> bool:
    is_sentence = len(cell) > LONGEST_CELL or cell.endswith((*SENTENCE_ENDS, "？", "?"))
    marks = (OPTION.match(cell), ANSWER.match(cell), GAPS.search(cell), read_marks(cell, None).places)
    return is_sentence or any(marks)
