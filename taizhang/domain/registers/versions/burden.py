"""What a register costs the organisations that are asked to fill it, and the limits on that (docs/burden.md).

`require_bearable` guards every publication, whether from a workbook, a definition file or the settings page.
"""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from taizhang.core.cache import cached
from taizhang.domain.forms.cost import SECONDS_PER_INPUT, OverCap, list_over_cap, minutes
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.issuers import find_issuer, select_asked_kinds
from taizhang.domain.registers.entries.parties import PartyPlace, locate_parties
from taizhang.domain.registers.values.validation import TEN_YEARS
from taizhang.domain.registers.versions.repetition import is_next_version
from taizhang.domain.registers.versions.supplied import load_versions
from taizhang.kernel.errors import N_, Refused

OVER_CAP = "burden.over-cap"


class RegisterCost(NamedTuple):
    """How many organisations fill a register, the minutes for a full row, and those that it takes over their cap."""

    organizations: int = 0
    minutes: int = 0
    over_cap: tuple[OverCap, ...] = ()


def require_bearable(definition: RegisterDefinition, earlier: RegisterDefinition | None, on: date) -> None:
    """Refuse a register that has no end in sight, or exceeds a monthly cap without a document that requires this.

    A later version is checked only for what it asks beyond the `earlier` one. The supplied registers are exempt, like
    the duties of a rule pack.
    """
    if any(is_next_version(definition, supplied) for supplied in load_versions(definition.code)):
        return
    if earlier is None or definition.ends_on > earlier.ends_on:
        require_near_end(definition.ends_on, on)
    if definition.ends_on >= on and not definition.cap_basis and (earlier is None or _asks_more(definition, earlier)):
        refuse_over_cap(estimate_register_cost(definition, on))


def require_near_end(day: date, today: date, *, earliest: date = date.min) -> None:
    """Refuse a register's last `day` if it is more than ten years ahead, or before `earliest`."""
    if not earliest <= day <= today + TEN_YEARS:
        rule = N_("A new register cannot end on {day}.")
        remedy = N_("Choose a day from today on, within ten years.")
        raise Refused(rule, remedy, code="registers.ends-on", day=day)


def refuse_over_cap(cost: RegisterCost) -> None:
    """Refuse a register whose `cost` takes an organisation over its monthly cap."""
    if not cost.over_cap:
        return
    worst = cost.over_cap[0]
    raise Refused(
        N_(
            "{count} of {all} organisations would exceed the cap for their level this month. {name} would "
            "reach {most} minutes; the cap is {cap} minutes."
        ),
        N_(
            "Use fewer columns, or publish it next month. If it cannot wait, enter the document that requires it; in "
            "a definition file, as “cap_basis”."
        ),
        code=OVER_CAP,
        count=len(cost.over_cap),
        all=cost.organizations,
        name=worst.name,
        most=worst.minutes,
        cap=worst.cap,
    )


def find_asking_office(definition: RegisterDefinition, on: date) -> PartyPlace | None:
    """Return the office whose demand a register is: its issuer, or else the district. A supplied one has none."""
    if definition.issued_by or load_versions(definition.code):
        return find_issuer(definition, on)
    return _find_district(on)


@cached(*TREE_TABLES)
def _find_district(on: date) -> PartyPlace | None:
    code = Placement.objects.on(on).filter(parent=None).values_list("organization__code", flat=True).first()
    return locate_parties(on)[code] if code else None


def estimate_register_cost(definition: RegisterDefinition, on: date) -> RegisterCost:
    """Estimate the cost of a register. One that names no issuing office is the district's."""
    office = find_issuer(definition, on) or _find_district(on)
    if office is None:
        return RegisterCost()
    return estimate_cost(office.path, definition.kept_by, len(list_input_labels(definition)), on)


def estimate_cost(path: str, kept_by: Collection[str], inputs: int, on: date) -> RegisterCost:
    """Estimate the cost of a register with that many `inputs`, which the office at `path` asks others to keep."""
    places = list(Placement.objects.on(on).under(path).exclude(path=path).filter(kind__in=select_asked_kinds(kept_by)))
    seconds = inputs * SECONDS_PER_INPUT
    return RegisterCost(len(places), minutes(seconds), tuple(list_over_cap(places, seconds, on)))


def list_input_labels(definition: RegisterDefinition) -> list[str]:
    """List the labels of all that a register asks about an entry: its typed fields, steps and the values of logs."""
    logged = (field.label for log in definition.logs.values() for field in log.fields.values())
    labels = (
        *(field.label for field in definition.typed_fields.values()),
        *(step.label for step in definition.steps.values()),
        *logged,
    )
    return [label.zh for label in labels]


def _asks_more(definition: RegisterDefinition, earlier: RegisterDefinition) -> bool:
    """Check whether a version of a register asks for more values, or asks other organisations, than the `earlier`."""
    has_more_inputs = len(list_input_labels(definition)) > len(list_input_labels(earlier))
    has_more_keepers = not set(definition.kept_by) <= set(earlier.kept_by)
    return has_more_inputs or has_more_keepers or definition.issued_by != earlier.issued_by
