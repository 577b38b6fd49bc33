"""The work that a branch still has to do in registers. A sealed entry is named only by its number."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date
from uuid import UUID

from django.db.models import Q

from taizhang.core.days import end_of_day
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.briefings.fitting import Part, list_unfinished, quote
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.duties.models import Duty
from taizhang.domain.procedures.transfers.shapes import is_about_transfers
from taizhang.domain.registers.catalogue.sealing import is_sealed
from taizhang.domain.registers.models import Deadline, Entry, Turn, TurnKind
from taizhang.domain.registers.steps.sentences import name_task
from taizhang.domain.registers.turns.filters import REVIEWS, is_due
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Text

WITHHELD = "生成人无权查看的事项"


def list_parts(scope: BriefingScope) -> Iterator[Part]:
    """Yield the steps that have a deadline, the numbers of the other present tasks, and the unanswered requests."""
    on = scope.on
    own = Duty.objects.filter(organization=scope.place.organization_id, standard=None, issued_at__lt=end_of_day(on))
    due_days = dict(own.unfinished(on).within_reach(on).values_list("source_id", "due_on"))
    rows = Deadline.objects.filter(pk__in=[key for key in due_days if key]).select_related("entry__register")
    deadlines = sorted(rows, key=lambda deadline: (due_days[deadline.pk], deadline.pk))
    items = [_name_deadline(scope, deadline, due_days[deadline.pk]) for deadline in deadlines]
    yield from list_unfinished("台账中限时办理的事项", items, "项")
    if on != scope.viewer.today:
        return  # Turns have no history for a past day.
    if counts := _count_turns(scope, {(row.entry_id, row.step) for row in deadlines}):
        yield Text(f"台账中的其他待办：{SEPARATOR.join(f'{title}{count}项' for title, count in counts.items())}。")
    yield from list_unfinished("已上报、待上级办理的事项", _name_awaited(scope), "项")


def _may_open(scope: BriefingScope, entry: Entry) -> bool:
    return scope.may(Permission.PEOPLE_REVEAL if is_sealed(entry.register_id) else Permission.REGISTERS_VIEW)


def _name_entry(scope: BriefingScope, entry: Entry) -> str:
    is_named = entry.organization_id == scope.place.organization_id and not is_sealed(entry.register_id)
    return f"{entry.register.title.zh}“{quote(entry.name)}”" if is_named else entry.reference.zh


def _name_deadline(scope: BriefingScope, deadline: Deadline, due_on: date) -> str:
    entry = deadline.entry
    if not _may_open(scope, entry):
        return WITHHELD
    step = entry.register.definition.steps.get(deadline.step)
    task = f"{name_task(step)}，" if step else ""
    return f"{_name_entry(scope, entry)}（{task}限{scope.name_day(due_on)}）"


def _name_awaited(scope: BriefingScope) -> list[str]:
    """Name the branch's entries that await an office's step or review. `procedures.py` lists the transfers."""
    branch_id = scope.place.organization_id
    is_awaited = Q(kind=TurnKind.STEP) & (Q(is_handed_over=True) | Q(due_on__isnull=False))
    turns = Turn.objects.filter(
        is_awaited | Q(kind__in=(*REVIEWS, TurnKind.CONFIRM_ROW)), entry__organization=branch_id
    )
    of_others = turns.exclude(owner_id=branch_id).exclude(starts_on__gt=scope.on).select_related("entry__register")
    names: dict[UUID, str] = {}
    for turn in of_others.order_by("register_code", "entry__year", "entry__serial", "due_on"):
        definition = turn.entry.register.definition
        if not is_about_transfers(definition):
            task = name_task(definition.steps[turn.code]) if turn.kind == TurnKind.STEP else "审核"
            name = f"{_name_entry(scope, turn.entry)}（待{task}）"
            names.setdefault(turn.entry_id, name if _may_open(scope, turn.entry) else WITHHELD)
    return list(names.values())


def _count_turns(scope: BriefingScope, listed: set[tuple[UUID, str]]) -> Mapping[str, int]:
    """Count the branch's due turns by register, without arriving members and the `listed` pairs of entry and step."""
    turns = Turn.objects.filter(is_due(scope.on), owner_id=scope.place.organization_id)
    begun = turns.exclude(kind=TurnKind.RECEIVE).exclude(starts_on__gt=scope.on)
    return Counter(
        turn.entry.register.title.zh if _may_open(scope, turn.entry) else WITHHELD
        for turn in begun.select_related("entry__register").order_by("register_code")
        if (turn.entry_id, turn.code) not in listed
    )
