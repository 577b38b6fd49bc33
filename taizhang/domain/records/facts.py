"""Facts that modules and registers hold and that meet a duty by themselves, so that nothing is entered twice.

A requirement names the kinds of evidence that it asks for, and a source of facts names the kind that it supplies. The
link therefore holds for every pack, whatever the code of the requirement is.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from urllib.parse import quote
from uuid import UUID

from taizhang.domain.duties.models import Duty

FACTS_SOURCE = "facts"  # The source kind of the points, and the beginning of that of the fulfilments.
_SOURCES: dict[str, "FactSource"] = {}


@dataclass(frozen=True, kw_only=True, slots=True)
class FactSource:
    """A place whose rows meet the duties that ask for one kind of evidence.

    `find` takes duties and today's date, and returns the day on which each was met; it leaves out the others. `rule`
    says in a sentence when that is, and `label` names the page at `address`, in which `{code}` is the organisation.
    With a `form_address`, the button of an open duty reads `form_label` and leads there instead of to the record form.
    """

    name: str
    evidence: str
    find: Callable[[Sequence[Duty], date], Mapping[UUID, date]]
    rule: str
    label: str
    address: str
    form_label: str = ""
    form_address: str = ""

    @property
    def kind(self) -> str:
        """The source kind of its fulfilments."""
        return f"{FACTS_SOURCE}:{self.name}"

    def build_address(self, code: str) -> str:
        """Build the address of the page that shows an organisation's facts."""
        return self.address.format(code=quote(code))


def register_facts(source: FactSource) -> None:
    """Let a source meet duties; apps call this when Django starts."""
    _SOURCES[source.name] = source


def list_sources(evidence: str | None = None) -> list[FactSource]:
    """List the sources of one kind of evidence, or all of them."""
    return [source for source in _SOURCES.values() if evidence in (None, source.evidence)]


def find_source(kind: str) -> FactSource | None:
    """Find the source of a fulfilment's source kind; None if something else met the duty."""
    return next((source for source in _SOURCES.values() if source.kind == kind), None)


def list_sources_of(duty: Duty) -> list[FactSource]:
    """List the sources that can meet a duty. One that needs several gatherings has none."""
    if duty.standard is None or duty.needed > 1:
        return []
    asked = {evidence["type"] for evidence in duty.standard.rule["evidence"]}
    return [source for source in list_sources() if source.evidence in asked]
