"""Word the turns of registers as lines of the to-do list."""

from dataclasses import dataclass, replace
from datetime import date
from uuid import UUID

from django.urls import reverse
from django.utils.translation import gettext, ngettext

from taizhang.core.language import in_words, localized
from taizhang.domain.duties.models import HORIZON
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, TurnKind
from taizhang.domain.registers.turn_filters import RETURNS, REVIEWS
from taizhang.domain.registers.turns import CLOSING_DAYS, PROPOSALS
from taizhang.kernel.errors import N_
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.periods import Period
from taizhang.web.additions import Section, ToDo
from taizhang.web.ui.formats import format_day, format_number

ICON = "ledger"
OF_LOGS = (TurnKind.ROW, TurnKind.REPORT, TurnKind.CONFIRM_ROW, TurnKind.RETURNED_ROW)
CONFIRMATIONS = {
    TurnKind.CONFIRM_STEP: N_("Waiting for your review"),
    TurnKind.RECEIVE: N_("Waiting for your review"),
    TurnKind.CONFIRM_ROW: N_("Waiting for you as the second person"),
    TurnKind.CONFIRM_CHANGE: N_("A correction is waiting for your review"),
    TurnKind.CONFIRM_UNDOING: N_("A revocation is waiting for your review"),
    TurnKind.CONFIRM_REMOVAL: N_("A removal is waiting for your review"),
}


@dataclass(frozen=True, slots=True)
class Task:
    """What the turns of one line have in common."""

    version: UUID
    kind: TurnKind
    code: str
    last_on: date | None
    is_awaited: bool


@dataclass(frozen=True, slots=True)
class SingleTask(Task):
    """The task of one entry."""

    entry_id: UUID
    entry__name: str
    entry__person__name: str | None
    entry__year: int
    entry__serial: int
    keeper: str | None  # the entry's organisation, unless it is the reader's own
    remark_zh: str
    remark_en: str


@dataclass(frozen=True, slots=True)
class SharedTask(Task):
    """The same task of several entries."""

    count: int
    late: int
    alerts: int


def describe_single(task: SingleTask, definition: RegisterDefinition, on: date, *, is_sealed: bool) -> ToDo:
    """Describe the task of one entry.

    A sealed one shows nothing that was typed, because each view of it is logged. If it changes the roster, it is called
    by its person's name, which the roster shows too.
    """
    title = in_words(definition.title)
    name = task.entry__name
    remark = localized(zh=task.remark_zh, en=task.remark_en or task.remark_zh)
    if task.entry__person__name and any(step.membership for step in definition.steps.values()):
        name = task.entry__person__name
    elif is_sealed:
        name = f"{title} {Entry(year=task.entry__year, serial=task.entry__serial).number}"
        title = ""
    if task.kind in RETURNS:
        name = _join(gettext("Sent back"), name)
        remark = "" if is_sealed else gettext("Returned for correction: %(reason)s") % {"reason": remark}
    label = _find_label(task, definition)
    if task.kind is TurnKind.ROW:
        label = remark
        remark = ""
    note = _join(title, task.keeper, remark, _describe_wait(task))
    line = ToDo(_join(name, label), note, _link_entry(task), ICON, _name_button(task, definition))
    line = replace(line, section=Section.ALERT) if task.kind in RETURNS else line
    return _schedule(line, task, on, warns=bool(task.remark_zh))


def describe_shared(task: SharedTask, definition: RegisterDefinition, on: date) -> ToDo:
    """Describe the same task of several entries, as a line that opens their list."""
    if task.kind is TurnKind.REPORT and (every := definition.logs[task.code].every):
        return _describe_reports(task, definition, Period.containing(on + CLOSING_DAYS, every).previous)
    words = {
        "register": in_words(definition.title),
        "task": _find_label(task, definition),
        "count": format_number(task.count),
    }
    late = gettext("%(count)s of them past the deadline") % {"count": task.late} if task.late else ""
    alerts = gettext("%(count)s of them with a warning light") % {"count": task.alerts} if task.alerts else ""
    query = {"turn": "mine", "task": f"{task.kind}.{task.code}"}
    address = reverse("registers:entries", args=[definition.code], query=query)
    line = ToDo(
        gettext("%(register)s · %(task)s (%(count)s entries)") % words,
        _join(_describe_wait(task), late or alerts),
        address,
        ICON,
        _name_button(task, definition),
    )
    return _schedule(line, task, on, warns=bool(task.alerts))


def _describe_reports(task: SharedTask, definition: RegisterDefinition, period: Period) -> ToDo:
    words = {"register": in_words(definition.title), "log": _find_label(task, definition), "period": in_words(period)}
    what = gettext("%(register)s: “%(log)s” for %(period)s") % words
    note = ngettext("%(count)s entry is still empty", "%(count)s entries are still empty", task.count)
    address = reverse("registers:periods", args=[definition.code, task.code], query={"period": str(period)})
    return ToDo(what, note % {"count": task.count}, address, ICON, gettext("Fill in"))


def _schedule(line: ToDo, task: Task, on: date, *, warns: bool) -> ToDo:
    """Give a line its day. A hand-over or a warning stays among the current lines, however distant that is."""
    if task.kind in (*REVIEWS, TurnKind.CONFIRM_ROW) or (task.kind is TurnKind.STEP and task.is_awaited):
        line = replace(line, decisions=task.count if isinstance(task, SharedTask) else 1)
    if task.last_on is None:
        return replace(line, urgent=task.is_awaited)
    when = gettext("by {day}").format(day=format_day(task.last_on, "short" if task.last_on.year == on.year else "full"))
    if task.last_on > on + HORIZON:
        due_on = None if task.is_awaited or warns else task.last_on
        return replace(line, due_on=due_on, when=when, urgent=task.kind in RETURNS)
    line = replace(line, due_on=task.last_on, when=when if task.last_on > on else "", urgent=task.is_awaited)
    return replace(line, affects_light=task.last_on <= Period.containing(on, Kind.MONTH).last)


def _find_label(task: Task, definition: RegisterDefinition) -> str:
    if task.kind is TurnKind.RECEIVE:
        return gettext("Members transferring in")
    if task.kind is TurnKind.STEP and (step := definition.steps.get(task.code)):
        return in_words(step.task or step.label)
    if task.kind is TurnKind.REPLACE and (field := definition.fields.get(task.code)):
        return gettext("Name who continues the work of the %(field)s") % {"field": in_words(field.label)}
    if task.kind is TurnKind.CATCH_UP:
        return gettext("Record what the roster already has")
    part = definition.logs.get(task.code) if task.kind in OF_LOGS else definition.steps.get(task.code)
    return in_words(part.label) if part else ""


def _describe_wait(task: Task) -> str:
    return gettext(CONFIRMATIONS[task.kind]) if task.kind in CONFIRMATIONS else ""


def _name_button(task: Task, definition: RegisterDefinition) -> str:
    if task.kind in CONFIRMATIONS:
        return gettext("Confirm")
    if task.kind in RETURNS:
        return gettext("Fix it")
    label = definition.logs[task.code].add_label if task.kind is TurnKind.ROW else None
    return in_words(label) if label else gettext("Record the step")


def _link_entry(task: SingleTask) -> str:
    """Link to the form of a task; the reason for a return, and a waiting change, stand at the top of the page."""
    query = {"log": task.code} if task.kind in (TurnKind.ROW, TurnKind.RETURNED_ROW) else None
    anchor = f"log-{task.code}" if task.kind in OF_LOGS else f"step-{task.code}"
    is_on_top = task.kind in (
        TurnKind.REPLACE,
        TurnKind.CATCH_UP,
        TurnKind.RETURNED_STEP,
        TurnKind.RECEIVE,
        *PROPOSALS.values(),
    )
    return reverse("registers:entry", args=[task.entry_id], query=query, fragment=None if is_on_top else anchor)


def _join(*parts: str | None) -> str:
    return " · ".join(filter(None, parts))
