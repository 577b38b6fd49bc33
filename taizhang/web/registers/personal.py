"""The register data about a person that the person may see: entries that name them, and volunteering hours."""

from collections.abc import Iterator, Sequence
from typing import Any
from uuid import UUID

from django.db.models import Q
from django.db.models.expressions import RawSQL
from django.utils import timezone

from taizhang.core.models import AuditEntry, AuditSubject
from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.actions.entries.disclosure import LOOK
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.models import Entry, EntryQuerySet, Participation


def find_entries_about(person: Person) -> EntryQuerySet:
    """Return the entries that are about `person`, or that name the person in a field, for example as a mentor."""
    rows = select_entries_naming(person.pk, str(person.pk))
    return rows.select_related("register").order_by("register_code", "year", "serial")


def select_entries_naming(person_id: UUID, as_text: str | RawSQL) -> EntryQuerySet:
    """Select the entries that are about a person or name the person in a field.

    A person may know of every entry that holds their data, even in an unapproved decision, but not what it says.
    `as_text` is the person's ID as text, which a prepared statement must bind separately.
    """
    rows: EntryQuerySet = Entry.objects.active().filter(Q(person=person_id) | Q(values__icontains=as_text))
    return rows


def list_entries_about(person: Person) -> Iterator[Sequence[Any]]:
    """Yield the register title, number and opening day of each entry that names `person`.

    Entry names are left out, because they may name other people.
    """
    for entry in find_entries_about(person):
        yield entry.register.title_zh, entry.number, entry.opened_on


def find_looks_at(person: Person, most: int) -> list[AuditEntry]:
    """Return the latest `most` audit entries for viewings of the register entries that name `person`.

    A viewing counts whether the entry was opened on its own or shown in a list.
    """
    keys = list(find_entries_about(person).values_list("pk", flat=True))
    if not keys:
        return []
    among = AuditSubject.objects.filter(subject_id__in=keys).values("entry")
    looks = AuditEntry.objects.filter(verb=LOOK).order_by()
    return list(looks.filter(subject_id__in=keys).union(looks.filter(number__in=among)).order_by("-number")[:most])


def list_participations(person: Person) -> Iterator[Sequence[Any]]:
    """Yield the day, the volunteer station, and the start and end time of each of a person's activities."""
    rows = Participation.objects.filter(person=person).select_related("row__entry__register").order_by("during")
    sealed = find_sealed_versions()
    for row in rows:
        entry = row.row.entry
        name = entry.reference.zh if entry.register_id in sealed else entry.name
        begins, ends = (timezone.localtime(moment) for moment in (row.during.lower, row.during.upper))
        yield row.row.on, name, f"{begins:%H:%M}", f"{ends:%H:%M}"
