"""Find the steps that lie beyond the last one that an organisation of its kind may take."""

from collections.abc import Mapping, Sequence
from datetime import date
from uuid import UUID

from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.definitions.steps import Change
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_, Refused


def find_last_steps(definition: RegisterDefinition) -> Mapping[str, str]:
    """Return the last steps by kind of organisation. Whatever a definition says, a temporary branch admits nobody."""
    for step in definition.steps.values():
        if step.membership and step.membership.change is Change.BEGINS:
            before = definition.order[: definition.order.index(step.membership.since)]
            return {Kind.TEMPORARY_BRANCH.value: before[-1] if before else "", **definition.last_steps}
    return definition.last_steps


def is_beyond(definition: RegisterDefinition, code: str, last: str | None) -> bool:
    """Check whether a step of the order comes after the last possible one."""
    return bool(
        last and not definition.steps[code].between and definition.order.index(code) > definition.order.index(last)
    )


def find_steps_beyond(steps: Sequence[tuple[Entry, str]], on: date) -> dict[UUID, Refused]:
    """Return a refusal for each entry with such a step; one outside the order, such as a withdrawal, never is."""
    registers = {entry.register for entry, _code in steps}
    last_steps = {register.pk: find_last_steps(register.definition) for register in registers}
    limited = [(entry, code) for entry, code in steps if last_steps[entry.register_id]]
    places = Placement.objects.on(on).filter(organization__in={entry.organization_id for entry, _code in limited})
    kinds = dict(places.values_list("organization_id", "kind"))
    faults = {}
    for entry, code in limited:
        definition = entry.register.definition
        kind = kinds.get(entry.organization_id, "")
        last = last_steps[entry.register_id].get(kind)
        if last and is_beyond(definition, code, last):
            faults[entry.pk] = Refused(
                N_("An organisation of the kind “{kind}” can take an entry only as far as “{step}”."),
                N_("Pass the papers to the organisation that continues the case; it enters the steps with their days."),
                code="registers.last-possible-step",
                kind=str(Kind(kind).label),
                step=definition.steps[last].label,
            )
    return faults
