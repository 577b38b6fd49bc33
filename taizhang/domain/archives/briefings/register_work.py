"""The work that a branch still has to do in registers. A sealed entry is named only by its number."""

from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import date
from uuid import UUID

from taizhang.core.days import end_of_day
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.briefings.fitting import Part, list_unfinished, quote
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.duties.models import Duty
from taizhang.domain.registers.catalogue.sealing import is_sealed
from taizhang.domain.registers.models import Deadline, Entry, Turn, TurnKind
from taizhang.domain.registers.steps.sentences import name_task
from taizhang.domain.registers.turns.filters import is_due
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Text

WITHHELD = "生成人无权查看的事项"


def list_parts(scope: BriefingScope) -> Iterator[Part]:
    """Yield the steps that have a deadline, and the numbers of the other tasks that are to be done now."""
    on = scope.on
    own = Duty.objects.filter(organization=scope.place.organization_id, standard=None, issued_at__lt=end_of_day(on))
    due_days = dict(own.unfinished(on).within_reach(on).values_list("source_id", "due_on"))
    rows = Deadline.objects.filter(pk__in=[key for key in due_days if key]).select_related("entry__register")
    deadlines = sorted(rows, key=lambda deadline: (due_days[deadline.pk], deadline.pk))
    items = [_name_deadline(scope, deadline, due_days[deadline.pk]) for deadline in deadlines]
    yield from list_unfinished("台账中限时办理的事项", items, "项")
    # Turns have no history for a past day.
    if on == scope.viewer.today and (counts := _count_turns(scope, {(row.entry_id, row.step) for row in deadlines})):
        yield Text(f"台账中的其他待办：{SEPARATOR.join(f'{title}{count}项' for title, count in counts.items())}。")


def _may_open(scope: BriefingScope, entry: Entry) -> bool:
    return scope.may(Permission.PEOPLE_REVEAL if is_sealed(entry.register_id) else Permission.REGISTERS_VIEW)


def _name_deadline(scope: BriefingScope, deadline: Deadline, due_on: date) -> str:
    entry = deadline.entry
    if not _may_open(scope, entry):
        return WITHHELD
    is_named = entry.organization_id == scope.place.organization_id and not is_sealed(entry.register_id)
    name = f"{entry.register.title.zh}“{quote(entry.name)}”" if is_named else entry.reference.zh
    step = entry.register.definition.steps.get(deadline.step)
    task = f"{name_task(step)}，" if step else ""
    return f"{name}（{task}限{scope.name_day(due_on)}）"


def _count_turns(scope: BriefingScope, listed: set[tuple[UUID, str]]) -> Mapping[str, int]:
    """Count the branch's due turns by register, without arriving members and the `listed` pairs of entry and step."""
    turns = Turn.objects.filter(is_due(scope.on), owner_id=scope.place.organization_id)
    begun = turns.exclude(kind=TurnKind.RECEIVE).exclude(starts_on__gt=scope.on)
    return Counter(
        turn.entry.register.title.zh if _may_open(scope, turn.entry) else WITHHELD
        for turn in begun.select_related("entry__register").order_by("register_code")
        if (turn.entry_id, turn.code) not in listed
    )
