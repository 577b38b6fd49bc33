"""Add the work of filling an office's own register to the burden meter (rule 11 of docs/burden.md)."""

from collections.abc import Iterable
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.domain.forms.cost import SECONDS_PER_INPUT, RegisterSource, Work, add_efforts
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.versions.burden import find_asking_office


def count_effort(inputs: Iterable[tuple[Entry, int]], by: Actor) -> None:
    """Add the number of values that were entered on each entry, at the assumed time, to its organisation's burden.

    Only an office's own register counts. What that office or one above it enters burdens nobody.
    """
    works: list[tuple[UUID, Work]] = []
    for entry, count in inputs:
        if issuer := find_asking_office(entry.register.definition, by.on):
            source = str(RegisterSource(issuer.organization_id, entry.register_code))
            work = Work(entry.organization_id, source, count, count * SECONDS_PER_INPUT, by.on)
            works.append((issuer.organization_id, work))
    if works:
        rights = Rights.of(by, {issuer_id for issuer_id, _work in works})
        add_efforts(work for issuer_id, work in works if not rights.acts_for(issuer_id))
