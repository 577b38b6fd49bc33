"""The registry of fact sources: data in other apps that meets a duty without a separate record.

A requirement names the kinds of evidence that it needs, and a source names the kind that it supplies. The link
therefore works for every rule pack, whatever the requirement's code.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from urllib.parse import quote
from uuid import UUID

from taizhang.core.app_hooks import Registry
from taizhang.domain.duties.models import Duty

FACTS_SOURCE = "facts"  # The source kind of the points. That of the fulfilments begins with it.
_SOURCES: Registry[str, FactSource] = Registry("provide_facts")


@dataclass(frozen=True, kw_only=True, slots=True)
class FactSource:
    """Data in another app or register that meets the duties which need one kind of `evidence`.

    - `find` takes duties and today's date, and returns the day on which each was met, omitting the unmet ones.
    - `rule` says in a sentence when a duty is met.
    - `label` names the page at `address`, in which `{code}` stands for the organisation.
    - With a `form_address`, an open duty's button reads `form_label` and leads there instead of to the record form.
    - `find_entered` takes duties with the days on which they were met, and returns when the last fact up to that day
      was entered. Without it, a duty counts as recorded when it is found to be met.
    """

    name: str
    evidence: str
    find: Callable[[Sequence[Duty], date], Mapping[UUID, date]]
    rule: str
    label: str
    address: str
    form_label: str = ""
    form_address: str = ""
    find_entered: Callable[[Mapping[Duty, date]], Mapping[UUID, datetime]] | None = None

    @property
    def kind(self) -> str:
        """The `source_kind` of the fulfilments that this source of facts creates."""
        return f"{FACTS_SOURCE}:{self.name}"

    def build_address(self, code: str) -> str:
        """Return the URL of the page that shows this source's facts for the organisation `code`."""
        return self.address.format(code=quote(code))


def find_last_entries(
    days: Mapping[Duty, date], entries: Iterable[tuple[UUID, date, datetime]]
) -> dict[UUID, datetime]:
    """Return, by duty id, when the last of the facts that met each duty was entered.

    `days` maps each duty to the day on which it was met. Each of `entries` is an organisation's id, the day of a fact,
    and the time at which it was entered.
    """
    by_organization = defaultdict(list)
    for organization_id, day, at in entries:
        by_organization[organization_id].append((day, at))
    moments = {
        duty.pk: [at for day, at in by_organization[duty.organization_id] if duty.first_on <= day <= met_on]
        for duty, met_on in days.items()
    }
    return {key: max(entered) for key, entered in moments.items() if entered}


def register_facts(source: FactSource) -> None:
    """Register a source whose facts meet duties automatically. Apps call this in `provide_facts`."""
    _SOURCES[source.name] = source


def list_sources(evidence: str | None = None) -> list[FactSource]:
    """List the registered fact sources that supply the kind `evidence`, or all of them if it is None."""
    return [source for source in _SOURCES.values() if evidence in (None, source.evidence)]


def find_source(kind: str) -> FactSource | None:
    """Return the registered `FactSource` whose `kind` is the given one, or None."""
    return next((source for source in _SOURCES.values() if source.kind == kind), None)


def list_sources_of(duty: Duty) -> list[FactSource]:
    """List the fact sources that can meet `duty`. A duty that needs several gatherings has none."""
    if duty.standard is None or duty.needed > 1:
        return []
    evidence_types = {evidence["type"] for evidence in duty.standard.rule["evidence"]}
    return [source for source in list_sources() if source.evidence in evidence_types]
