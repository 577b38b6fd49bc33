"""The state of a running merge of two person records, with its journal and its report.

Every message about rows goes through `Merge.word`, which hides what the user may not see. Every row that is discarded
for another goes through `Merge.drop`, which keeps or reports its data.
"""

from collections import Counter
from collections.abc import Collection, Iterator
from dataclasses import dataclass, field
from datetime import date
from typing import Any, NamedTuple, NewType
from uuid import UUID

from django.db.models import Model, QuerySet
from django.utils.translation import gettext

from taizhang.core.actor import Actor
from taizhang.core.undo.journal import Journal
from taizhang.domain.orgs.merges.topics import MergeViewer, Topic
from taizhang.domain.orgs.models import Membership, Person, PersonMerge
from taizhang.kernel.errors import N_

Sentence = NewType("Sentence", str)  # A translated message that contains nothing that the user may not see.

REPEATED = N_("%(what)s: both records have %(name)s. It counts once.")


class MergeOption(NamedTuple):
    """A checkbox in a merge's preview. The merge is refused unless each required one is accepted."""

    text: Sentence
    is_required: bool = False


class LostDays(NamedTuple):
    """A period in which a merge or withdrawal removes one member from an organisation."""

    organization_id: UUID
    first: date
    last: date


@dataclass(slots=True)
class Outcome:
    """The report of a merge: moved rows, conflicts, obstacles and options.

    `moves` and `facts` are keyed by the untranslated label of a kind of row.
    """

    moves: Counter[str] = field(default_factory=Counter)  # For a withdrawal, the rows that are removed.
    conflicts: list[str] = field(default_factory=list)
    facts: dict[str, list[str]] = field(default_factory=dict)  # The records that prevent a withdrawal.
    options: dict[str, MergeOption] = field(default_factory=dict)


@dataclass(slots=True)
class Merge:
    """A running merge of the record `duplicate` into `survivor`, or a withdrawal if that is None."""

    duplicate: Person
    survivor: Person | None
    accepted: Collection[str]
    by: Actor
    reader: MergeViewer
    memberships: list[Membership]  # The duplicate's memberships before the merge.
    kept_memberships: list[Membership]  # The survivor's memberships before the merge.
    has_two_accounts: bool  # If so, the duplicate's account is closed.
    # Whether the duplicate may be named as an actor. Only then are the unindexed actor columns searched.
    has_acted: bool
    journal: Journal = field(default_factory=Journal)
    outcome: Outcome = field(default_factory=Outcome)
    lost_days: list[LostDays] = field(default_factory=list)
    notes: dict[str, Any] = field(default_factory=dict)  # JSON values for the rules that undo the merge.

    def count(self, what: str, number: int) -> None:
        """Add `number` moved or removed rows to the report under the label `what`, unless that is empty."""
        if what and number:
            self.outcome.moves[what] += number

    def move(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Reassign `rows` to the surviving record, and count them in the report."""
        self.count_rows(topic, rows)
        self.journal.update(rows, **{topic.name: self.survivor})

    def remove(self, topic: Topic, rows: QuerySet[Any], **leaving: Any) -> None:
        """Remove `rows` that belong to a withdrawn person record, and count them in the report.

        The rows are deleted, unless `leaving` gives field values with which to update them instead.
        """
        self.count_rows(topic, rows)
        self._discard(rows, leaving)

    def forget(self, rows: QuerySet[Any]) -> None:
        """Delete `rows` that hold nothing which a person could read, so that the report need not count them."""
        self._discard(rows, {})

    def count_rows(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Count `rows` in the merge's report. If `topic.is_secret`, count only the rows that the user may see."""
        self.count(topic.what, (rows.filter(topic.seen_by(self.reader)) if topic.is_secret else rows).count())

    def drop(self, topic: Topic, row: Model, kept: Model | None, why: Sentence | None = None, **leaving: Any) -> None:
        """Discard `row` in favour of the row `kept`, and report any data that is lost as a result.

        `row` is deleted, unless `leaving` gives field values with which to update it instead. `why` replaces the
        default message in the report.
        """
        taken = topic.combine(row, kept) if topic.combine and kept else {}
        for name, value in taken.items():
            setattr(kept, name, value)
        sentence = why or self.word(topic, [row], REPEATED)
        if kept and (loss := self._describe_loss(topic, row, kept)):
            sentence = word_openly(N_("%(conflict)s %(result)s"), conflict=sentence, result=loss)
        if topic.what:
            self.report(sentence)
        self._discard(topic.select(row), leaving)
        if kept and taken:
            self.journal.update(topic.select(kept), **taken)

    def word(self, topic: Topic, rows: Collection[Model], template: str, **values: Any) -> Sentence:
        """Build a message about `rows` for the merge's report by translating and filling `template`.

        The placeholder `what` gets the label of `topic`, and `name` the names of the rows. The other `values` are
        masked unless the user may see all the rows.
        """
        hidden = gettext("(not shown)")
        names = dict.fromkeys(name or hidden for name in topic.list_names(topic.select(*rows), self.reader))
        shown = values if values and self._may_see(topic, rows) else dict.fromkeys(values, hidden)
        return word_openly(template, what=gettext(topic.what), name=gettext(", ").join(names), **shown)

    def word_each(self, topic: Topic, rows: QuerySet[Any], template: str) -> Iterator[Sentence]:
        """Yield the translated `template` for each of `rows`, filled with `what` and `name`, in two queries."""
        names = topic.name_visible(rows, self.reader)
        for row in rows:
            name = names[row.pk] if row.pk in names else topic.name_hidden(row)
            yield word_openly(template, what=gettext(topic.what), name=name or gettext("(not shown)"))

    def report(self, conflict: Sentence) -> None:
        """Add the message `conflict` to the merge's report, unless it is already there."""
        if conflict not in self.outcome.conflicts:
            self.outcome.conflicts.append(conflict)

    def object(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Report `rows` as real events that prevent the record from being withdrawn."""
        if keys := list(rows.values_list("pk", flat=True)):
            names = topic.list_names(rows.filter(pk__in=keys), self.reader)
            self.outcome.facts.setdefault(topic.what, []).extend(names)

    def ask(self, key: str, option: MergeOption) -> bool:
        """Add `option` to the merge's preview, and return whether the user has accepted it."""
        self.outcome.options[key] = option
        return key in self.accepted

    def _describe_loss(self, topic: Topic, row: Model, kept: Model) -> Sentence | None:
        """Return a message about the data that `row` has and `kept` lacks, or None if nothing is lost.

        A user who may not see both rows does not even learn whether they differ.
        """
        if not self._may_see(topic, [row, kept]):
            return word_openly(N_("Details that differ are dropped; you do not have access to them."))
        if lost := topic.list_lost_facts(row, kept):
            return word_openly(N_("This is dropped: %(facts)s."), facts=gettext(", ").join(lost))
        return None

    def _may_see(self, topic: Topic, rows: Collection[Model]) -> bool:
        return topic.select(*rows).filter(topic.seen_by(self.reader)).count() == len(set(rows))

    def _discard(self, rows: QuerySet[Any], leaving: dict[str, Any]) -> None:
        if leaving:
            self.journal.update(rows, **leaving)
        else:
            self.journal.delete(rows)


@dataclass(frozen=True, slots=True)
class Undoing:
    """A stored merge that is being undone."""

    merge: PersonMerge
    notes: dict[str, Any]
    since: int  # The number of the merge's audit entry.
    by: Actor

    @property
    def people(self) -> list[Person]:
        """The duplicate, and the survivor if there is one."""
        return [person for person in (self.merge.duplicate, self.merge.survivor) if person is not None]


def word_openly(template: str, **values: Any) -> Sentence:
    """Build a message for a merge's report from `template`, without masking any of `values`.

    Use this only for values that every user who may merge the person can see.
    """
    return Sentence(gettext(template) % values)
