"""Estimate what a drafted register costs the organisations that are asked to fill it, and enforce their cap."""

from datetime import date
from typing import NamedTuple

from taizhang.domain.forms.cost import SECONDS_PER_INPUT, OverCap, list_over_cap, minutes
from taizhang.domain.imports.files import storage
from taizhang.domain.orgs.models import ImportRun, Placement
from taizhang.domain.registers.definitions.reader.files import parse_definition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.drafting.ownership import COMMITTEES, Fillers
from taizhang.domain.registers.entries.issuers import ALL_BRANCHES
from taizhang.domain.registers.imports.rows import ISSUER, NEW
from taizhang.kernel.errors import N_, Refused

CAP_BASIS = "cap_basis"  # The key of the answer that names the document by which the cap may be exceeded.
LONGEST_CAP_BASIS = 300


class DraftCost(NamedTuple):
    """How many organisations fill a register, the minutes for a full row, and those that it takes over their cap."""

    organizations: int = 0
    minutes: int = 0
    over_cap: tuple[OverCap, ...] = ()


def list_input_labels(definition: RegisterDefinition) -> list[str]:
    """List the labels of all that a drafted register asks about an entry: its fields, steps and monthly values."""
    monthly = (field.label for log in definition.logs.values() for field in log.fields.values())
    labels = (
        *(field.label for field in definition.fields.values()),
        *(step.label for step in definition.steps.values()),
        *monthly,
    )
    return [label.zh for label in labels]


def estimate_draft_cost(path: str, fillers: Fillers, columns: int, on: date) -> DraftCost:
    """Estimate the cost of a register with that many `columns` for its `fillers` below the office at `path`."""
    kinds = ALL_BRANCHES if fillers is Fillers.BRANCHES else COMMITTEES
    places = list(Placement.objects.on(on).under(path).exclude(path=path).filter(kind__in=kinds))
    seconds = columns * SECONDS_PER_INPUT
    return DraftCost(len(places), minutes(seconds), tuple(list_over_cap(places, seconds, on)))


def estimate_run_cost(run: ImportRun, on: date) -> DraftCost:
    """Estimate the cost of the register that the previewed `run` drafts. Any other import costs nothing."""
    if not (run.answers.get(NEW) and run.answers.get(ISSUER)):
        return DraftCost()
    outline = storage.remembered(run).get("outline")
    office = Placement.objects.on(on).filter(organization__code=run.answers[ISSUER]).first()
    if not outline or office is None:
        return DraftCost()
    columns = list_input_labels(parse_definition(outline["complete_text"].encode(), ""))
    return estimate_draft_cost(office.path, Fillers(outline["fillers"]), len(columns), on)


def refuse_over_cap(run: ImportRun, on: date) -> None:
    """Refuse to publish the draft of `run` if it exceeds a monthly cap, unless a document is named that requires it."""
    cost = estimate_run_cost(run, on)
    if not cost.over_cap or run.answers.get(CAP_BASIS, "").strip():
        return
    worst = cost.over_cap[0]
    raise Refused(
        N_(
            "{count} of {all} organisations would exceed the cap for their level this month. {name} would "
            "reach {most} minutes; the cap is {cap} minutes."
        ),
        N_("Use fewer columns, or publish it next month. If it cannot wait, enter the document that requires it."),
        code="burden.over-cap",
        count=len(cost.over_cap),
        all=cost.organizations,
        name=worst.name,
        most=worst.minutes,
        cap=worst.cap,
    )
