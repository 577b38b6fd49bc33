"""Compare new questions with those that a bank has."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.utils.translation import gettext

from taizhang.kernel.questions import question as values
from taizhang.kernel.questions.answers import DETAILS
from taizhang.kernel.questions.doubles import Identity, has_same_answers, identify
from taizhang.modules.exams.entries import QuestionEntry
from taizhang.modules.exams.models.banks import Question, QuestionImport, QuestionQuerySet

BANK_DETAILS = ("valid_until", "checked_by_name", "model_written")  # what a bank knows besides a question's content


@dataclass(frozen=True, slots=True)
class Double:
    """The same question was there before: in the bank as `row`, else earlier in the same file."""

    row: Question | None
    agrees: bool  # on the right answer
    first: values.Question


def find_doubles(rows: QuestionQuerySet, questions: Iterable[values.Question]) -> list[Double | None]:
    """Return for each question its double, if any. Retired ones count, so that a file does not bring them back."""
    known: dict[object, tuple[Question | None, values.Question]] = {
        identify(row.content): (row, row.content)
        for row in rows.exclude(retired_at__isnull=False, imported_with__undone_at__isnull=False)
    }
    doubles: list[Double | None] = []
    for question in questions:
        row, first = known.get(identify(question), (None, None))
        doubles.append(Double(row, has_same_answers(question, first), first) if first else None)
        known.setdefault(identify(question), (None, question))
    return doubles


def describe_lost_details(offered: QuestionImport) -> Iterator[str]:
    """Yield what the skipped doubles of a file say beyond the questions that stay."""
    labels = {
        "answer": gettext("Right answer"),
        "kind": gettext("Kind of question"),
        "explanation": gettext("Why it is right"),
        "document": gettext("Document it rests on"),
        "clause": gettext("Clause"),
        "chapter": gettext("Chapter"),
        "valid_until": gettext("Valid until"),
        "checked_by_name": gettext("Checked by"),
        "model_written": gettext("Written by a model"),
    }
    text = gettext("{place} repeats an earlier question and is skipped, although it differs in: {items}.")
    entries = [QuestionEntry.from_plain(read["entry"]) for read in offered.reading["questions"]]
    contents = [entry.check() for entry in entries]
    doubles = find_doubles(offered.bank.questions.exclude(imported_with=offered), contents)
    firsts: dict[Identity, QuestionEntry] = {}
    for read, entry, content, double in zip(offered.reading["questions"], entries, contents, doubles, strict=True):
        first = firsts.setdefault(identify(content), entry)
        if double and (keys := _list_differences(entry, double, double.row or first)):
            yield text.format(place=read["place"], items="、".join(labels[key] for key in keys))


def _list_differences(entry: QuestionEntry, double: Double, earlier: Question | QuestionEntry) -> list[str]:
    content = entry.check()
    pairs = {key: (getattr(content, key), getattr(double.first, key)) for key in ("kind", *DETAILS)}
    pairs |= {key: (getattr(entry, key), getattr(earlier, key)) for key in BANK_DETAILS}
    keys = [key for key, (new, old) in pairs.items() if new and new != old]
    return keys if double.agrees else ["answer", *keys]
