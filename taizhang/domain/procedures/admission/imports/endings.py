"""Offer to end the open applications of people whose rows were left out of an import.

A row may be left out because of a remark such as 本人放弃.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from datetime import date
from uuid import UUID

from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.import_questions import Question
from taizhang.core.language import in_site_language
from taizhang.domain.imports.results import Effect, ResultLine
from taizhang.domain.procedures.admission.imports.cases import ask_about_cases
from taizhang.domain.procedures.admission.imports.tables import LeftRow, read_left_rows
from taizhang.domain.procedures.admission.imports.vocabulary import list_ending_steps
from taizhang.domain.procedures.admission.milestones import list_reached, load_last_memberships
from taizhang.domain.registers.actions.entries.entries import remove_entries
from taizhang.domain.registers.actions.steps.takeover import EntryProgress, take_over_progress
from taizhang.domain.registers.calculation.endings import is_open
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.changes.continuation import GONE, KEEP, REMOVE
from taizhang.domain.registers.imports.changes.progress import Reach
from taizhang.domain.registers.imports.rows import STEP, EntryReading
from taizhang.domain.registers.imports.tables.last_file import find_layout
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.tables.values import read_day

# The key of the question. Its answers are KEEP, REMOVE, and the codes of the steps that end an application.
ENDED = "ended"


class LeftOutApplications:
    """The open applications whose rows the user has left out of an import, and what is to happen to them.

    The entry of a member is never ended here, because it ends only with the membership.
    """

    def __init__(
        self, reading: EntryReading, definition: RegisterDefinition, reach: Reach, matched: Collection[Entry]
    ) -> None:
        self._answers = reading.answers
        self._steps = {step.code: step.label.zh for step in list_ending_steps(definition)}
        self._answer = reading.answers.get(ENDED, "")
        self._rows = _match_left_rows(reading, definition, reach, matched)
        memberships = load_last_memberships(entry.person_id for entry in self._rows if entry.person_id)
        members = {key for key, membership in memberships.items() if list_reached(definition, membership)}
        self._applicants = [entry for entry in self._rows if entry.person_id not in members]

    def list_settled(self) -> list[Entry]:
        """List the applications that the import's general question about entries missing from the file must skip.

        These are the applications whose rows were left out, because they get a question of their own. The list is empty
        if the user has answered only the general question.
        """
        return [] if GONE in self._answers and ENDED not in self._answers else list(self._rows)

    def ask(self) -> Iterator[Question]:
        """Yield one question that asks whether the applications with left-out rows have ended."""
        text = gettext("The rows of %(count)s people are left out, but their cases are open. Have these ended?")
        options = [(code, gettext("Yes: %(step)s") % {"step": label}) for code, label in self._steps.items()]
        options += [(REMOVE, gettext("Remove them from the register")), (KEEP, gettext("Keep them"))]
        names = [entry.name for entry in self._applicants]
        return ask_about_cases(self._answers, ENDED, text, options, names)

    def write(self, by: Actor) -> None:
        """End or remove the applications with left-out rows, as the user answered. The day of ending is unknown."""
        keys = [entry.pk for entry in self._applicants]
        if keys and self._answer in self._steps:
            take_over_progress(changes=dict.fromkeys(keys, EntryProgress(implied=frozenset({self._answer}))), by=by)
        elif keys and self._answer == REMOVE:
            remove_entries(keys=keys, because=in_site_language(N_("Missing in the later file")), by=by)

    def list_results(self) -> Iterator[ResultLine]:
        """Yield a line of the import's results for each open application whose row was left out."""
        fates = {**self._steps, REMOVE: gettext("removed from the register")}
        applicants = set(self._applicants)
        for entry in self.list_settled():
            effect = Effect.UNCHANGED
            if entry not in applicants:
                outcome = gettext("stays on the roster; record a departure on the member's page")
            elif self._answer in fates:
                effect = Effect.ENDED
                outcome = fates[self._answer]
            else:
                outcome = gettext("stays in the register")
            row = self._rows[entry]
            yield ResultLine(effect, entry.name, outcome, gettext("You left this row out."), row.number, row.label)


def _match_left_rows(
    reading: EntryReading, definition: RegisterDefinition, reach: Reach, matched: Collection[Entry]
) -> dict[Entry, LeftRow]:
    """Match each row that the user left out of an import to an open application of the same name, if only one fits.

    An application fits if it has the same date for a step as the row or, failing that, if the office's last imported
    file listed it.
    """
    rows = list(read_left_rows(definition, reading.tables))
    if not rows:
        return {}
    entries = Entry.objects.of(definition.code).active().filter(name__in={row.name for row in rows})
    open_by_name = defaultdict[str, list[Entry]](list)
    for entry in entries.exclude(pk__in=[entry.pk for entry in matched]).prefetch_related("register"):
        if is_open(entry) and reach.covers(entry.organization_id):
            open_by_name[entry.name].append(entry)
    days_by_entry = defaultdict[UUID, set[tuple[str, date]]](set)
    steps = StepTaken.objects.active().filter(entry__in=entries, day_unknown=False)
    for key, step, on in steps.values_list("entry", "step", "on"):
        days_by_entry[key].add((step, on))
    layout = find_layout(definition.code, reading.office)
    in_last_file = set(layout.entries) if layout else set()

    matches = {}
    for row in rows:
        row_days = _read_days(row, reading.today)
        candidates = _list_fitting_entries(open_by_name[row.name], row_days, days_by_entry, in_last_file)
        if len(candidates) == 1:
            matches[candidates[0]] = row
    return matches


def _list_fitting_entries(
    namesakes: Sequence[Entry],
    row_days: set[tuple[str, date]],
    days_by_entry: defaultdict[UUID, set[tuple[str, date]]],
    in_last_file: Collection[UUID],
) -> list[Entry]:
    """List the `namesakes` that share a dated step with a row, or else those that the office's last file had."""
    if with_same_day := [entry for entry in namesakes if days_by_entry[entry.pk] & row_days]:
        return with_same_day
    # If both sides have days and none is shared, they are different people.
    return [entry for entry in namesakes if entry.pk in in_last_file and not (days_by_entry[entry.pk] and row_days)]


def _read_days(row: LeftRow, today: date) -> set[tuple[str, date]]:
    """Return the readable days of steps in a left-out row, as pairs of step code and day."""
    days = set()
    for key, cell in row.cells.items():
        if cell and key.startswith(STEP):
            with suppress(Refused):
                days.add((key.removeprefix(STEP), read_day(cell, today).day))
    return days
