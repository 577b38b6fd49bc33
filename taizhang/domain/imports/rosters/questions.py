"""Word the questions about a whole roster: its sheets, its branches, and the standing of its members."""

from collections.abc import Iterable, Sequence

from django.utils.translation import gettext

from taizhang.core.import_questions import Question
from taizhang.domain.imports.cells import name_some
from taizhang.domain.orgs.models.person import Standing
from taizhang.kernel.identity import mask_numbers

OF_COLUMN = "column:"  # begins the answer that a column names the branches


def ask_branch(named: str, people: Sequence[str], options: Iterable[tuple[str, str]]) -> Question:
    """Ask which branch people belong to; `named` is how the file calls it, if it does."""
    if named:
        text = gettext("Which branch is “%(name)s”? %(count)s people belong to it.")
    else:
        text = gettext("Which branch do these %(count)s people belong to?")
    text %= {"name": named, "count": len(people)}
    return Question(branch_key(named), text, len(people), tuple(options), example=name_some(people))


def branch_key(named: str) -> str:
    """Return the key of the question which branch is meant."""
    return f"branch:{mask_numbers(named)}" if named else "branch"


def column_option(title: str) -> tuple[str, str]:
    """Return the answer that a column names the branches, with its label."""
    return f"{OF_COLUMN}{title}", gettext("It varies by row: see the column “%(title)s”") % {"title": title}


def parse_column_option(answer: str) -> str:
    """Return the heading of the column that an answer names, if it names one."""
    return answer.removeprefix(OF_COLUMN) if answer.startswith(OF_COLUMN) else ""


def ask_standing(people: Sequence[str]) -> Question:
    """Ask whether people are formal members, where no column says so."""
    text = gettext("Are these %(count)s people formal or probationary members? The file does not say.")
    options = tuple((standing.value, str(standing.label)) for standing in Standing)
    return Question("standing", text % {"count": len(people)}, len(people), options, example=name_some(people))


def ask_sheets(names: Iterable[str], rows: int) -> Question:
    """Ask which of several sheets hold the members of today."""
    names = list(names)
    text = gettext("Several sheets list people: %(names)s. Which do you want to read?") % {"names": "、".join(names)}
    return Question("sheets", text, rows, (("all", gettext("All of them")), *((name, name) for name in names)))


def note_branch_in_title(names: Iterable[str]) -> str:
    """Return the sentence that a title, not a column, names the branch."""
    return gettext("The list has no branch column. According to the titles, these people belong to %(names)s.") % {
        "names": "、".join(names)
    }
