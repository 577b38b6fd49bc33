"""Plan what happens to imported records whose rows a later list of meetings changes, cancels or omits.

`ChangePlanner.plan` takes the rows that were matched with earlier records. It asks one question about corrections and
one about withdrawals. Each accepted change is tried in a dry run, and its refusal is kept as its `obstacle`. An empty
answer means that the question is still open, so the changes are only proposed.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from uuid import UUID

from django.utils.translation import gettext

from taizhang.core.actions import attempt
from taizhang.core.actor import Actor, Channel
from taizhang.core.doubts import listen_for_doubts
from taizhang.core.import_questions import Question
from taizhang.domain.imports.cells import name_some
from taizhang.domain.records.actions.source_changes import correct_listed, withdraw_or_request, withdraw_unlisted
from taizhang.domain.records.actions.withdrawing import find_higher_approval
from taizhang.domain.records.imports.differences import PEOPLE, RecordChange, find_changes, list_restated_parts
from taizhang.domain.records.imports.entries import ListedMeeting
from taizhang.domain.records.imports.meeting_list import BATCH, MeetingList, MeetingRow
from taizhang.domain.records.imports.recognition import Pair, Recognition
from taizhang.domain.records.imports.rolls import RollBuilder
from taizhang.domain.records.imports.stored_meetings import StoredMeeting
from taizhang.domain.records.models import Activity
from taizhang.kernel.errors import Refused

CHANGED = "changed"
GONE = "gone"
CORRECT = "correct"
OVERWRITE = "overwrite"
ADD = "add"
WITHDRAW = "withdraw"
LEFT_OUT = "left-out"
KEEP = "keep"


@dataclass(eq=False, slots=True)
class Withdrawal:
    """The planned withdrawal of an imported record.

    `row` is the row that the user left out of the new list, or None if the list no longer has the meeting.
    """

    meeting: StoredMeeting
    row: MeetingRow | None = None
    obstacle: str = ""  # Why the record cannot be withdrawn, or "" if it can.
    awaits_verdict: bool = False  # A higher office has approved the record, so the verdict on the list decides.


@dataclass(slots=True)
class SourceChanges:
    """The corrections and withdrawals that a list of meetings causes in records imported earlier.

    While a question is unanswered, these are only proposals.
    """

    corrections: list[RecordChange] = field(default_factory=list)
    withdrawals: list[Withdrawal] = field(default_factory=list)
    declined_corrections: list[RecordChange] = field(default_factory=list)
    declined_withdrawals: list[Withdrawal] = field(default_factory=list)
    # Rows that are unchanged, or that already agree with their records.
    same: list[MeetingRow] = field(default_factory=list)
    added: list[ListedMeeting] = field(default_factory=list)  # These rows need new records after all.
    # Pairs in which the record stays unchanged but stores the new row as its source.
    remembered: list[Pair] = field(default_factory=list)

    @property
    def listed_ids(self) -> set[UUID]:
        """The IDs of the stored records whose meetings the list has."""
        changed = (change.meeting.id for change in (*self.corrections, *self.declined_corrections))
        return {*changed, *(meeting.id for _listed, meeting in self.remembered)}


class ChangePlanner:
    """A planner of the corrections and withdrawals that one list of meetings causes in earlier records.

    `names` maps the ids of organisations to their names.
    """

    def __init__(self, meetings: MeetingList, names: Mapping[UUID, str], rolls: RollBuilder, by: Actor) -> None:
        self._meetings = meetings
        self._rolls = rolls
        self._names = names
        self._by = by
        self._result = SourceChanges()

    def plan(self, known: Recognition) -> SourceChanges:
        """Plan the corrections and withdrawals for the recognised records, asking the user about both.

        A change that the record would refuse is listed as declined.
        """
        # A row that has a fault or waits for an answer may be the one that seems to be missing.
        are_all_compared = all(row.is_ready for row in self._meetings.kept_rows)
        self._result.remembered += known.typed
        if changes := self._compare(known.imported):
            self._plan_corrections(changes)
        withdrawals = [Withdrawal(meeting, listed.row) for listed, meeting in known.cancelled]
        if are_all_compared:
            withdrawals += [Withdrawal(meeting) for meeting in known.vanished]
        if withdrawals:
            self._plan_withdrawals(withdrawals)
        return self._result

    def _compare(self, pairs: Sequence[Pair]) -> list[RecordChange]:
        """Return the changes for the rows that differ from their records, and note the others as unchanged."""
        restated = []
        for listed, meeting in pairs:
            if listed.owner != meeting.organization_id or list_restated_parts(listed, meeting):
                restated.append((listed, meeting))
            else:
                self._leave_alone(listed, meeting)
        changes = []
        for start in range(0, len(restated), BATCH):
            for change in find_changes(restated[start : start + BATCH], self._meetings, self._by):
                if change.parts or change.is_moved:
                    changes.append(change)
                else:
                    self._leave_alone(change.listed, change.meeting)
        return changes

    def _leave_alone(self, listed: ListedMeeting, meeting: StoredMeeting) -> None:
        self._result.same.append(listed.row)
        self._result.remembered.append((listed, meeting))

    def _plan_corrections(self, changes: Sequence[RecordChange]) -> None:
        """Ask whether to correct the records, and sort `changes` into corrections, new records and declined."""
        question = self._word_correction_question(changes)
        answer = self._meetings.decide(question, ())
        for change in changes:
            if answer == ADD and change.may_be_another:
                self._result.added.append(change.listed)
                continue
            is_wanted = answer == OVERWRITE or (answer in (CORRECT, "") and not change.is_edited)
            if is_wanted and answer:
                change.obstacle = self._try_correction(change)
            if not is_wanted or change.obstacle:
                self._result.declined_corrections.append(change)
                continue
            self._result.corrections.append(change)
            if answer and change.is_moved:
                self._result.added.append(change.listed)
            elif answer and PEOPLE in change.parts:  # A changed attendance raises the same questions as a new row.
                self._rolls.add_people(change.listed.row, change.listed.record, change.context)

    def _try_correction(self, change: RecordChange) -> str:
        """Try `change` in a dry run, and return its refusal's message or "".

        A meeting that moved to another organisation is withdrawn instead of corrected.
        """
        if change.is_moved:
            return _dry_run(partial(withdraw_unlisted, activity_id=change.meeting.id, by=self._by))
        return _dry_run(partial(correct_listed, change=change, by=self._by))

    def _plan_withdrawals(self, withdrawals: Sequence[Withdrawal]) -> None:
        """Ask whether to withdraw the records, and sort `withdrawals` into accepted and declined."""
        answer = self._meetings.decide(self._word_withdrawal_question(withdrawals), ())
        for withdrawal in withdrawals:
            is_wanted = answer in (WITHDRAW, "") or (answer == LEFT_OUT and withdrawal.row is not None)
            if is_wanted and answer:
                withdrawal.obstacle = _dry_run(
                    partial(withdraw_or_request, activity_id=withdrawal.meeting.id, by=self._by)
                )
                record = Activity.objects.filter(pk=withdrawal.meeting.id)
                withdrawal.awaits_verdict = find_higher_approval(record, self._by) is not None
            if is_wanted and not withdrawal.obstacle:
                self._result.withdrawals.append(withdrawal)
            else:
                self._result.declined_withdrawals.append(withdrawal)

    def _word_correction_question(self, changes: Sequence[RecordChange]) -> Question:
        text = gettext(
            "This list states some meetings differently from an earlier list. Should their records be corrected? "
            "An approved record changes only once a reviewer accepts the correction."
        )
        options = {CORRECT: gettext("Correct the records")}
        if any(change.is_edited for change in changes):
            options[CORRECT] = gettext("Correct them, except those that were changed or withdrawn here")
        # An API client may give this answer every month, whether or not it makes a difference.
        if any(change.is_edited for change in changes) or self._meetings.answers.get(CHANGED) == OVERWRITE:
            options[OVERWRITE] = gettext("Correct all of them, and overwrite what was changed here")
        options[KEEP] = gettext("Leave the records as they are")
        if any(change.may_be_another for change in changes):
            options[ADD] = gettext("Those with another day, kind or organisation are other meetings: add them")
        return self._build_question(CHANGED, text, [change.meeting for change in changes], options)

    def _word_withdrawal_question(self, withdrawals: Sequence[Withdrawal]) -> Question:
        text = gettext(
            "Some meetings of an earlier list are missing from this one, or are left out of it. Should their records "
            "be withdrawn? They then count for no duty. If a higher office approved one, the verdict on this list "
            "decides."
        )
        options = {WITHDRAW: gettext("Withdraw the records")}
        has_both = len({withdrawal.row is None for withdrawal in withdrawals}) > 1
        if has_both or self._meetings.answers.get(GONE) == LEFT_OUT:
            options[LEFT_OUT] = gettext("Withdraw only those whose rows are left out")
        options[KEEP] = gettext("Leave the records as they are")
        question = self._build_question(GONE, text, [withdrawal.meeting for withdrawal in withdrawals], options)
        # A user who has just answered that these meetings were not held need not confirm that again.
        are_cancelled = all(withdrawal.row and withdrawal.row.is_cancelled for withdrawal in withdrawals)
        return replace(question, usual=WITHDRAW) if are_cancelled and not question.usual else question

    def _build_question(
        self, key: str, text: str, meetings: Sequence[StoredMeeting], options: Mapping[str, str]
    ) -> Question:
        """Build an import question about the stored `meetings`, naming a few of them as examples.

        A web user must answer it. For the API and commands, the default answer leaves all records unchanged.
        """
        example = name_some([f"{self._names[meeting.organization_id]} {meeting.held_on}" for meeting in meetings], 3)
        usual = "" if self._by.channel is Channel.WEB else KEEP
        return Question(key, text, len(meetings), tuple(options.items()), example=example, usual=usual)


def _dry_run(act: Callable[[], None]) -> str:
    """Run `act` and roll it back. Return the message of its refusal, or "" if it succeeded."""
    try:
        with attempt(), listen_for_doubts(lambda _doubts: None):
            act()
    except Refused as refusal:
        return refusal.sentence(gettext)
    return ""
