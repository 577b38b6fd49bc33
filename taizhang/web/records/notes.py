"""Collect the errors, warnings and hints that are shown beside each part of the record form."""

from collections import defaultdict
from collections.abc import Iterator
from enum import StrEnum
from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.core.language import join_sentences
from taizhang.domain.records.birthdays import ABSENT_BIRTHDAY, UNNAMED_BIRTHDAY
from taizhang.domain.records.entries.plan import RecordPreview
from taizhang.domain.records.reviews.doubts import BACKDATED, COMBINATION, GAPS, NO_AMOUNT, NO_CONTENT, describe_doubts
from taizhang.domain.records.rolls.attendance import BIRTHDAYS
from taizhang.web.records import labels
from taizhang.web.records.calendar.confirmations import stands_for
from taizhang.web.records.form_page import FormPage
from taizhang.web.records.forms import find_error_field
from taizhang.web.records.parts import find_owner
from taizhang.web.ui.formats import format_day

DOUBTED_PARTS = {
    NO_CONTENT: "topics",
    NO_AMOUNT: "roll",
    COMBINATION: "kinds",
    BACKDATED: "held_on",
    "records.twin": "held_on",
    "records.committee-of-one": "roll",
    "records.too-few": "roll",
    "records.unlikely-numbers": "roll",
    "records.void-vote": "ballots",
    "records.night": "times",
    "records.too-long": "times",
}
# A preview does not know about files that are chosen but not yet uploaded.
FIXED_BY_FILES = (NO_CONTENT, "records.picture")


class NoteSeverity(StrEnum):
    """The severity of a note in the record form, which decides whether the user can go to the next screen."""

    REFUSAL = "refusal"  # The user cannot continue.
    WARNING = "warning"  # The form stops at the note once.
    HINT = "hint"  # The note is only shown.


class Note(NamedTuple):
    """An error, warning or hint that is shown beside one part of the record form."""

    text: str
    weight: NoteSeverity
    is_fixed_by_files: bool = False
    removable_kind: str = ""  # The code of a kind of gathering that a button in the note removes from the record.
    removable_topic: str = ""  # A topic that a button in the note removes from the record.


def collect_notes(sheet: FormPage) -> dict[str, list[Note]]:
    """Collect the notes for the form, keyed by the code of their part. Notes on the whole record have the key ""."""
    notes = defaultdict(list)
    preview = sheet.preview if sheet.typed.requirements else None
    if not sheet.typed.checked:  # A form that was submitted shows its refusals as errors.
        for name, note in _list_refusals(sheet, preview):
            notes[find_owner(name)].append(note)
    if preview is not None:
        for part, note in _list_warnings(sheet, preview):
            notes[part].append(note)
    return dict(notes)


def describe_unnamed_birthday(sheet: FormPage) -> str:
    """Return the warning that the form claims a political birthday for nobody, or "" if it does not."""
    if BIRTHDAYS not in sheet.asked.named.values() or sheet.preview is None:
        return ""
    return next((note.text for note in _question_birthdays(sheet.preview) if note.removable_kind), "")


def _list_refusals(sheet: FormPage, preview: RecordPreview | None) -> Iterator[tuple[str, Note]]:
    """Yield the form's errors and the preview's refusals as notes, each with the name of its input."""
    for name, text in sheet.typed.list_errors():
        yield name, Note(text, NoteSeverity.REFUSAL)
    if preview is None:
        return
    for problem in preview.problems:
        name = find_error_field(problem)
        # The same response unticks a duty that cannot be met, so this refusal does not block the form.
        weight = NoteSeverity.WARNING if name == "duties" else NoteSeverity.REFUSAL
        yield name, Note(problem.sentence(gettext), weight, problem.code in FIXED_BY_FILES)


def _list_warnings(sheet: FormPage, preview: RecordPreview) -> Iterator[tuple[str, Note]]:
    for doubt in preview.doubts:
        text = join_sentences(describe_doubts([doubt]), _describe_consequence(doubt.code, preview))
        yield DOUBTED_PARTS.get(doubt.code, ""), Note(text, NoteSeverity.WARNING, doubt.code in FIXED_BY_FILES)
    if sheet.revises is None and not preview.problems:
        for text in _describe_missed_duties(sheet, preview):
            yield "held_on", Note(text, NoteSeverity.WARNING)
    for note in _question_birthdays(preview):
        yield "roll", note
    for note in _question_topics(sheet):
        yield "topics", note
    if sheet.plan and sheet.plan.day != sheet.day:
        # A draft keeps its day when the gathering is postponed.
        text = gettext("This gathering is planned for {day}. Check the date.").format(day=format_day(sheet.plan.day))
        yield "held_on", Note(text, NoteSeverity.WARNING)
    if sheet.hours == 0 and not (sheet.typed.text("starts_at") and sheet.typed.text("ends_at")):
        text = gettext("The start or end time is missing, so the people present get no hours of study.")
        yield "times", Note(text, NoteSeverity.HINT)


def _question_birthdays(preview: RecordPreview) -> Iterator[Note]:
    """Yield a warning if a meeting includes the political birthdays of absent members, or of nobody."""
    for remark in preview.remarks:
        if remark.code == ABSENT_BIRTHDAY:
            yield Note(remark.sentence(gettext), NoteSeverity.WARNING)
        # A political birthday that is held by itself is refused if it names nobody.
        elif remark.code == UNNAMED_BIRTHDAY and preview.turnout.attended:
            kind = next(code for code, asks in preview.asked.named.items() if asks == BIRTHDAYS)
            yield Note(remark.sentence(gettext), NoteSeverity.WARNING, removable_kind=kind)


def _question_topics(sheet: FormPage) -> Iterator[Note]:
    """Yield a warning for each topic that stands for an unticked kind which the stored record or its plan has."""
    source = sheet.revises or sheet.plan
    if source is None or sheet.pack is None:
        return
    unticked = set(source.institutions) - set(sheet.typed.requirements)
    rules = [rule for rule in sheet.pack.institutions if rule.code in unticked]
    for topic in filter(None, map(str.strip, sheet.typed.text("topics").splitlines())):
        if rule := next((rule for rule in rules if stands_for(topic, rule)), None):
            sentence = gettext("“{kind}” is not ticked, but the topics still say “{topic}”. The minutes print that.")
            text = sentence.format(kind=sheet.name_of(rule.code), topic=topic)
            yield Note(text, NoteSeverity.WARNING, removable_topic=topic)


def _describe_consequence(code: str, preview: RecordPreview) -> str:
    if code in GAPS:
        return gettext("You can submit the record, but it does not count until this is added.")
    for consequence in preview.consequences:
        if consequence.code == code:
            return consequence.sentence(gettext)
    return gettext("You can still submit it. The reviewer will see this too.")


def _describe_missed_duties(sheet: FormPage, preview: RecordPreview) -> Iterator[str]:
    """Yield a warning for each selected kind of gathering whose open duty this record would not count towards.

    The usual cause is a wrong date in the form.
    """
    unmet = (duty for duty in preview.fulfils if duty.pk in preview.unshown or not hasattr(duty, "fulfilment"))
    served = {duty.institution for duty in unmet}
    for card in sheet.cards:
        if card.chosen and card.duty and card.code not in served:
            sentence = gettext("A gathering on this day does not count for {name} of {period}. Check the date.")
            yield sentence.format(name=card.name, period=labels.occurrence(card.duty))
