"""The registry of modules that generate records from their own data.

Such a record must be changed on the module's page, or the record and the module's data would disagree. While the
module's matter is undecided, the record is only a part of it: it has no to-do line, and is not approved alone.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from datetime import date
from functools import reduce
from operator import or_
from uuid import UUID

from django.db.models import Case, Q, TextField, Value, When

from taizhang.core.actor import Actor
from taizhang.core.app_hooks import Registry
from taizhang.kernel.errors import Refused

_SOURCES: Registry[str, RecordSource] = Registry("provide_record_sources")


@dataclass(frozen=True, slots=True)
class RecordSource:
    """A module that generates records. Its conditions apply to rows of `Activity`."""

    address: When  # Selects the module's records, and gives the URL of the page on which each is edited.
    is_undecided: Callable[[date], Q]  # Whether the record's matter is still to be decided on that day.
    is_edited: Callable[[], Q]  # Whether the matter has changed since its record was last sent back.
    # Takes IDs of submissions, and yields those of undecided matters, each with the refusal to approve it alone.
    find_refusals: Callable[[Collection[UUID], Actor], Iterator[tuple[UUID, Refused]]]


def register_source(name: str, source: RecordSource) -> None:
    """Register a module that generates records, so that users are sent to that module to edit and approve them."""
    _SOURCES[name] = source


def build_source_address() -> Case:
    """Return an SQL expression for the URL at which a module's record is edited, or "" for an ordinary record."""
    return Case(*(source.address for source in _SOURCES.values()), default=Value(""), output_field=TextField())


def is_part_of_matter(on: date) -> Q:
    """Build the condition that a record is part of a module's matter which is undecided on the day `on`."""
    return reduce(or_, (source.is_undecided(on) for source in _SOURCES.values()), Q(pk__in=()))


def is_edited_at_source() -> Q:
    """Build the condition that the data from which a returned record was generated has changed since its return."""
    return reduce(or_, (source.is_edited() for source in _SOURCES.values()), Q(pk__in=()))


def find_parts_of_matters(submission_ids: Collection[UUID], by: Actor) -> dict[UUID, Refused]:
    """Find the submissions whose record is approved only with its matter, each with the refusal that says where."""
    sources = _SOURCES.values() if submission_ids else ()
    return {key: refusal for source in sources for key, refusal in source.find_refusals(submission_ids, by)}
