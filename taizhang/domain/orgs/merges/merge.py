"""One merge while it runs: its two records, its journal, and what the rules report about it.

Every sentence about rows passes `Merge.word`, which applies their rule of who may see them. Every row that gives way to
another passes `Merge.drop`, which keeps or names its facts.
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
from taizhang.domain.orgs.merges.topics import Reader, Topic
from taizhang.domain.orgs.models import Membership, Person, PersonMerge
from taizhang.kernel.errors import N_

Sentence = NewType("Sentence", str)  # translated, and with nothing that its reader may not see

REPEATED = N_("%(what)s: both records have %(name)s. It counts once.")


class Option(NamedTuple):
    """Something that the user may accept. A required one is a consequence without which nothing is done."""

    text: Sentence
    is_required: bool = False


class LostDays(NamedTuple):
    """Days on which an organisation has one member less than it seemed to have."""

    organization_id: UUID
    first: date
    last: date


@dataclass(slots=True)
class Outcome:
    """What a merge does. `moves` and `facts` are by the untranslated word for a kind of row."""

    moves: Counter[str] = field(default_factory=Counter)  # for a withdrawal, what is removed
    conflicts: list[str] = field(default_factory=list)
    facts: dict[str, list[str]] = field(default_factory=dict)  # what prevents a withdrawal
    options: dict[str, Option] = field(default_factory=dict)


@dataclass(slots=True)
class Merge:
    """The duplicate is merged into the survivor; without a survivor, it is withdrawn."""

    duplicate: Person
    survivor: Person | None
    accepted: Collection[str]
    by: Actor
    reader: Reader
    memberships: list[Membership]  # those of the duplicate, before anything moved
    kept_memberships: list[Membership]  # those of the survivor, before anything moved
    has_two_accounts: bool  # then the duplicate's is closed
    has_acted: bool  # only then is it worth searching the columns of actors, which have no index
    journal: Journal = field(default_factory=Journal)
    outcome: Outcome = field(default_factory=Outcome)
    lost_days: list[LostDays] = field(default_factory=list)
    notes: dict[str, Any] = field(default_factory=dict)  # plain values for the rules of undoing

    def count(self, what: str, number: int) -> None:
        """Report rows that move or are removed. Without a word for them, they are none of the user's business."""
        if what and number:
            self.outcome.moves[what] += number

    def move(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Give rows to the survivor, and count them."""
        self.count_rows(topic, rows)
        self.journal.update(rows, **{topic.name: self.survivor})

    def remove(self, topic: Topic, rows: QuerySet[Any], **leaving: Any) -> None:
        """Count the rows of a withdrawn record, and delete them or leave them with some values."""
        self.count_rows(topic, rows)
        self._discard(rows, leaving)

    def count_rows(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Count the rows of which the reader may know."""
        self.count(topic.what, (rows.filter(topic.seen_by(self.reader)) if topic.is_secret else rows).count())

    def drop(self, topic: Topic, row: Model, kept: Model | None, why: Sentence | None = None, **leaving: Any) -> None:
        """Let a row give way: delete it, or leave it with some values. Name each fact that the kept row lacks."""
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
        """Translate a sentence about rows, with `what` and `name`. Its values are only for those who may see all."""
        hidden = gettext("(not shown)")
        names = dict.fromkeys(name or hidden for name in topic.list_names(topic.select(*rows), self.reader))
        shown = values if values and self._may_see(topic, rows) else dict.fromkeys(values, hidden)
        return word_openly(template, what=gettext(topic.what), name=gettext(", ").join(names), **shown)

    def word_each(self, topic: Topic, rows: QuerySet[Any], template: str) -> Iterator[Sentence]:
        """Translate a sentence with only `what` and `name` for each of some rows; two queries."""
        names = topic.name_visible(rows, self.reader)
        for row in rows:
            name = names[row.pk] if row.pk in names else topic.name_hidden(row)
            yield word_openly(template, what=gettext(topic.what), name=name or gettext("(not shown)"))

    def report(self, conflict: Sentence) -> None:
        """Report where the records disagree, and what comes of it."""
        if conflict not in self.outcome.conflicts:
            self.outcome.conflicts.append(conflict)

    def object(self, topic: Topic, rows: QuerySet[Any]) -> None:
        """Report real facts, which a withdrawal must not make disappear."""
        if keys := list(rows.values_list("pk", flat=True)):
            names = topic.list_names(rows.filter(pk__in=keys), self.reader)
            self.outcome.facts.setdefault(topic.what, []).extend(names)

    def ask(self, key: str, option: Option) -> bool:
        """Offer an option, and return whether the user has accepted it."""
        self.outcome.options[key] = option
        return key in self.accepted

    def _describe_loss(self, topic: Topic, row: Model, kept: Model) -> Sentence | None:
        """Name the facts that only the dropped row has. Other readers do not even learn whether the rows differ."""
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
    since: int  # the number of its audit entry
    by: Actor

    @property
    def people(self) -> list[Person]:
        """The duplicate, and the survivor if there is one."""
        return [person for person in (self.merge.duplicate, self.merge.survivor) if person is not None]


def word_openly(template: str, **values: Any) -> Sentence:
    """Translate a sentence whose values every user who may merge the person can see anyway."""
    return Sentence(gettext(template) % values)
