"""The unfinished work of a branch (未办结事项), which its briefing lists and a new secretary signs for."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from datetime import date

from django.db.models import Exists, F, OuterRef, Q

from taizhang.core.days import end_of_day
from taizhang.domain.archives.briefings import procedures, register_work
from taizhang.domain.archives.briefings.fitting import Part, list_unfinished, quote
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.counts.indicators.duties.programme import list_requirements
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.duties.states import write_state_filter
from taizhang.domain.records.models import Activity, Correction, Decision, GatheringPlan
from taizhang.domain.records.planning import name_kinds
from taizhang.domain.registers.models import Deadline
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Text
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.workflow import State

UNPAID = "dues.arrears"
LIMITS = "只列生成人有权查看的事项。"
PAST_LIMITS = "查看以往日期时，不含已通知的活动、报表、选举、检查等待办。"


def list_parts(scope: BriefingScope) -> Iterator[Part]:
    """Yield a paragraph for each kind of open work. The rarer kinds are left out if there is none."""
    yield from procedures.list_parts(scope)
    yield from _list_coming_duties(scope)
    yield from _list_duties(scope)
    yield from register_work.list_parts(scope)
    yield from _list_records(scope)
    yield from _list_announced(scope)
    yield from _list_unpaid_dues(scope)
    yield from _list_errands(scope)
    yield from _list_findings(scope)
    yield Text(LIMITS + (PAST_LIMITS if scope.on < scope.viewer.today else ""), is_note=True)


def _list_coming_duties(scope: BriefingScope) -> Iterator[Text]:
    """Yield the requirements' duties that are to do and not overdue, if they have begun or are due by next month."""
    on = scope.on
    own = Duty.objects.filter(organization=scope.place.organization_id, standard__isnull=False)
    near = own.filter(Q(starts_on__lte=on) | Q(due_on__lte=scope.month.next.last))
    duties = near.within_reach(on).to_do(on).filter(~write_state_filter("overdue", on=on))
    names = {rule.code: rule.short.zh for rule in list_requirements(scope.printout.catalogue)}
    by_day = defaultdict[date, list[str]](list)
    for due_on, code in duties.order_by("due_on", "institution").values_list("due_on", "institution"):
        by_day[due_on].append(names.get(code, code))
    if items := [f"{SEPARATOR.join(kinds)}（限{scope.name_day(day)}）" for day, kinds in by_day.items()]:
        yield Text(f"待完成的制度任务：{'；'.join(items)}。")


def _list_duties(scope: BriefingScope) -> Iterator[Part]:
    """Yield the unfinished decisions and assignments."""
    on = scope.on
    own = Duty.objects.filter(organization=scope.place.organization_id, standard=None, issued_at__lt=end_of_day(on))
    is_deadline = Exists(Deadline.objects.filter(pk=OuterRef("source_id")))
    duties = own.unfinished(on)
    decided = duties.filter(~is_deadline, recipient=None).values_list("title", "due_on")
    decisions = _name_deadlines(scope, [*decided, *_list_unapproved_decisions(scope)])
    yield from list_unfinished("议定事项", decisions, "项") if decisions else [Text("议定事项：无。")]
    assigned = duties.within_reach(on).filter(recipient__isnull=False).values_list("title", "due_on")
    yield from list_unfinished("上级交办", _name_deadlines(scope, assigned), "项")


def _list_unapproved_decisions(scope: BriefingScope) -> list[tuple[str, date]]:
    """List the decisions with a due day in the records that await review, which become duties only on approval."""
    waiting = Submission.objects.waiting_on(scope.on).filter(organization=scope.place.organization_id)
    issued = Duty.objects.filter(source_id=OuterRef("pk"), issued_at__lt=end_of_day(scope.on)).unfinished(scope.on)
    decisions = Decision.objects.filter(~Exists(issued), activity__submission__in=waiting).order_by("activity", "order")
    return [(text, due_on) for text, due_on in decisions.values_list("text", "due_on") if due_on]


def _name_deadlines(scope: BriefingScope, rows: Iterable[tuple[str, date]]) -> list[str]:
    return [f"{quote(text)}（限{scope.name_day(due_on)}）" for text, due_on in sorted(rows, key=lambda row: row[1])]


def _list_records(scope: BriefingScope) -> Iterator[Part]:
    """Yield the records that were sent back, those that await review, and today also those with an open correction."""
    returned = Submission.objects.in_states([State.RETURNED], scope.on).exclude(decided_at__gte=end_of_day(scope.on))
    groups = {
        "退回待修改的记录": Q(submission__in=returned),
        "已提交、待审核的记录": Q(submission__in=Submission.objects.waiting_on(scope.on)),
    }
    if scope.on == scope.viewer.today:
        groups["申请更正、尚未办结的记录"] = Q(pk__in=Correction.objects.open().values("activity"))
    for label, condition in groups.items():
        records = Activity.objects.filter(condition, organization=scope.place.organization_id)
        rows = records.order_by("held_on", "pk").values_list("title", "held_on")
        items = [f"{quote(title)}（{scope.name_day(held_on)}）" for title, held_on in rows]
        yield from list_unfinished(label, items, "条")


def _list_announced(scope: BriefingScope) -> Iterator[Part]:
    """Yield the announced gatherings since last month that have no record. Plans have no history for a past day."""
    if scope.on < scope.viewer.today:
        return
    plans = GatheringPlan.objects.filter(organization=scope.place.organization_id, day__gte=scope.month.previous.first)
    items = []
    for plan in plans.unrecorded():
        theme = f"“{quote(plan.theme)}”" if plan.theme else ""
        items.append(f"{scope.name_day(plan.day)}{name_kinds(plan.institutions, find_pack(plan.day))}{theme}")
    yield from list_unfinished("已通知、尚未登记的活动", items, "次")


def _list_unpaid_dues(scope: BriefingScope) -> Iterator[Text]:
    """Yield the sums of the dues that members still owe for last year and for this year."""
    if not scope.knows(UNPAID):
        return
    years = {"上年": scope.year.previous, "本年（含本月）": scope.year}
    scope.load([UNPAID], *years.values())
    unpaid = {name: scope.read(UNPAID, year) for name, year in years.items()}
    if clauses := [f"{name}{number.text}元" for name, number in unpaid.items() if number.value]:
        yield Text(f"尚未交纳的党费：{'，'.join(clauses)}。")


def _list_errands(scope: BriefingScope) -> Iterator[Part]:
    items = []
    for title, remark, due_on in sorted(scope.errands, key=lambda errand: errand.due_on or date.max):
        deadline = f"限{scope.name_day(due_on)}" if due_on and scope.name_day(due_on) not in title else ""
        detail = remark or deadline
        items.append(quote(title) + (f"（{detail}）" if detail else ""))
    yield from list_unfinished("其他待办", items, "项")


def _list_findings(scope: BriefingScope) -> Iterator[Part]:
    findings = scope.select_ever("findings.open").order_by("rectification__due_on", "year", "serial")
    items = []
    for words, due_on, is_waiting in findings.values_list("words", "rectification__due_on", F("is_waiting")):
        state = "待验收" if is_waiting else f"限{scope.name_day(due_on)}" + ("，已超期" if due_on < scope.on else "")
        items.append(f"{quote(words)}（{state}）")
    yield from list_unfinished("未销号问题", items, "个") if items else [Text("未销号问题：无。")]
