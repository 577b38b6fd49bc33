"""Types that all spreadsheet imports share: questions to the user, their answers, and faults in rows."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any

from django.utils.translation import gettext

from taizhang.kernel.errors import Refused

Answers = Mapping[str, str]  # Keyed by the question's key.
LEAVE_EMPTY = "-"  # The answer that a cell's value means nothing, so that the field stays empty.
HIDDEN = "hidden"  # The key of the question whether the hidden rows of all files are imported.
REMEMBERED = "remembered "  # The prefix of the corrections that an applied import stores for the next file.
OF_FILE = " › "  # Separates a file's name from a question's key, when an import has several files.


@dataclass(frozen=True, slots=True)
class Question:
    """A question that an import asks the user about some rows. It has `options`, or is answered as free text."""

    key: str
    text: str
    rows: int
    options: tuple[tuple[str, str], ...] = ()  # Pairs of an answer and its label.
    file: str = ""  # The file that the question is about, if the import has several.
    example: str = ""  # A sample of the cells that the answer affects.
    usual: str = ""  # The default answer. A question that has one does not block the import.

    def as_json(self) -> dict[str, Any]:
        """Return the question as it is stored and returned by the API."""
        return {**asdict(self), "options": [list(option) for option in self.options]}


@dataclass(frozen=True, slots=True)
class QuestionPart:
    """One setting that the user can adjust in the solution that an import question proposes.

    The user's choice is stored under `key`. Several chosen options are joined with commas.
    """

    key: str
    text: str
    options: tuple[tuple[str, str], ...]
    chosen: tuple[str, ...]
    is_multiple: bool


@dataclass(frozen=True, slots=True)
class QuestionWithParts(Question):
    """An import question whose first option accepts a proposal, and whose `parts` let the user adjust it."""

    parts: tuple[QuestionPart, ...] = ()
    warnings: tuple[str, ...] = ()  # What the proposal cannot achieve yet.


@dataclass(frozen=True, slots=True)
class Fault:
    """A row that cannot be imported, with the heading of the faulty cell and the reason."""

    row: int  # The row's number in the sheet, counted from 1.
    column: str
    refusal: Refused
    key: str = ""  # The key of the field that the cell holds.
    sheet: str = ""  # The sheet's name, if the file has several.
    # True if the row would be stored wrongly without the cell, so that leaving the cell out is no remedy.
    is_cell_needed: bool = False

    def as_json(self) -> dict[str, object]:
        """Return the fault as it is stored and returned by the API, with its message in the active language."""
        details: dict[str, object] = {"row": self.row, "column": self.column, "message": self.refusal.sentence(gettext)}
        return {**details, "sheet": self.sheet} if self.sheet else details


def file_key(file: str, key: str) -> str:
    """Prefix the key of an import question with the name of its `file`, unless that is empty."""
    return f"{file}{OF_FILE}{key}" if file else key


def split_key(key: str) -> tuple[str, str]:
    """Split the key of an import question into its file's name ("" if none) and the key within that file."""
    file, _separator, local_key = key.rpartition(OF_FILE)
    return file, local_key


def answers_of(file: str, answers: Answers) -> dict[str, str]:
    """Return the answers to the import questions about `file`, without the file's name in their keys."""
    split_answers = ((split_key(key), answer) for key, answer in answers.items())
    return {local_key: answer for (answer_file, local_key), answer in split_answers if answer_file == file}
