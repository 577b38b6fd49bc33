"""What exams add to a member's page and data, to the home pages, and to the page of learning."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.timezone import localdate
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.statements import prepare
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Placement
from taizhang.kernel import trees
from taizhang.modules.exams.marking.grading import Answers
from taizhang.modules.exams.models import Exam, Sitting
from taizhang.modules.exams.questions.marks import LETTERS
from taizhang.modules.exams.questions.question import Question
from taizhang.modules.exams.results import calculate_result
from taizhang.modules.exams.rolls import filter_for_branches, find_own_exams
from taizhang.modules.exams.secrecy import find_key_moment
from taizhang.modules.exams.sitting_lookups import HOLD, VIEW, find_visible_exams
from taizhang.web.additions import Act, Addition, Lookup, Section, ToDo
from taizhang.web.me.cards import Sheet
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.orgs.people.additions import learning_page
from taizhang.web.status_lines import Line
from taizhang.web.ui.desk import Desk, DeskView
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.page_views import PageView, register_view
from taizhang.web.ui.pages import PageRequest

MAX_HOME_LINES = 2
TRUTH_SIGNS: dict[str | bool, str] = {True: "√", False: "×"}


@dataclass(frozen=True, slots=True)
class OpenExam:
    """An open exam, as listed on a home page."""

    id: UUID
    title: str
    ends_on: date
    basis: str


def register_views() -> None:
    """Add the exams to the page of learning."""
    register_view(PageView(_("Exams"), "/learning/exams/", VIEW, 30, offer=_offer_exam))
    learning_page.register("exams", _add_to_learning, order=20)


def list_own_lines(request: PageRequest) -> Iterator[Line]:
    """Yield the line of a member's own page about their next exam, or else the last one they sat.

    It shows no mark, because others may see the screen.
    """
    now = request.by.at
    exams = prepare(find_own_exams, request.account.person_id, request.today).order_by("ends_on", "id").fetch()
    sat = [exam for exam in exams if exam.sat_until is not None and exam.sat_until <= now]
    waiting = [exam for exam in exams if exam not in sat and exam.find_state(now) in ("open", "coming")]
    if waiting:
        # An exam that is open goes before one that is still to come.
        waiting.sort(key=lambda exam: exam.find_state(now) != "open")
        yield _build_waiting_line(waiting[0], _build_own_url(waiting), now)
    elif sat:
        last = max(sat, key=lambda exam: exam.sat_until)
        line = partial(Line, gettext("Exam"), url=_build_own_url(sat), note=last.title)
        yield line(gettext("See your result"), is_done=True, day=localdate(last.sat_until))


def _build_own_url(exams: Sequence[Exam]) -> str:
    """Return the URL of a member's only exam in `exams`, or of their list of exams if there are several."""
    if len(exams) == 1:
        return reverse("exams:own", args=[exams[0].pk])
    return reverse("exams:mine")


def _build_waiting_line(exam: Any, url: str, now: datetime) -> Line:
    """Build the row on a member's own page for an open or upcoming exam. `exam` comes from `find_own_exams`."""
    line = partial(Line, gettext("Exam"), url=url, note=exam.title)
    if exam.find_state(now) == "coming":
        return line(gettext("opens on {day}").format(day=format_day(exam.starts_on, "short")), day=exam.starts_on)
    action = gettext("Go on answering") if exam.sat_until else gettext("Begin the exam")
    until = gettext("open until {day}").format(day=format_day(exam.ends_on, "short"))
    return line(until, action=action, day=exam.ends_on)


def list_own_sheets(request: PageRequest) -> Iterator[Sheet]:
    """Yield the sheet of a member's personal data that lists their exam answers, question by question.

    Marks are included only once the member may see the right answers.
    """
    sittings = Sitting.objects.finished(request.by.at).filter(person=request.account.person_id)
    rows: list[tuple[Any, ...]] = []
    for sitting in sittings.select_related("exam__paper").prefetch_related("exam__corrections").order_by("held_on"):
        about = sitting.exam.title, sitting.held_on
        is_marked = find_key_moment(sitting.exam, sitting.person_id, request.by.at) is None
        if not sitting.numbers:
            # The answers have been deleted, and only the fact of taking part remains.
            rows.append((*about, "", "", ""))
            continue
        for line in calculate_result(sitting).lines:
            marks = round(line.marks, 2) if is_marked and line.share is not None else ""
            rows.append((*about, line.asked.question.text, _write_answer(line.asked.question, line.given), marks))
    if rows:
        headings = (
            gettext("Exam"),
            gettext("Day"),
            gettext("Exam question"),
            gettext("Answer given"),
            gettext("Marks earned"),
        )
        yield Sheet(gettext("Exams"), headings, rows)


def add_to_home(request: PageRequest, desk: Desk) -> Iterator[Addition]:
    """Add to a home page the open exams that are for the branch, or that the office has set itself."""
    if desk.may(HOLD):
        exams = prepare(_select_open_exams, desk.place.pk, desk.place.organization_id, request.on)
        section = Section.WAITING if desk.view is DeskView.OWN else Section.OTHERS
        yield Lookup(exams.limit(MAX_HOME_LINES), OpenExam, partial(_describe_open_exams, section=section))


def add_to_handover(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Add the open exams that are required of a branch to its handover list."""
    if has_permission_over(request, VIEW, place):
        exams = _select_open_exams(place.pk, place.organization_id, request.today)
        yield Lookup(exams.exclude(basis=""), OpenExam, _describe_open_exams)


def _offer_exam(request: PageRequest) -> Act | None:
    if policy.may(request.account, Permission.EXAMS_SET, on=request.today):
        return Act(gettext("Set an exam from Word"), reverse("exams:from_word"))
    may_hold = policy.may(request.account, HOLD, on=request.today)
    return Act(gettext("Set an exam"), reverse("exams:new")) if may_hold else None


def _add_to_learning(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the open exams for the branches of `place`, as an addition to the learning page.

    Only exams set by `place` or by an organisation above it are included.
    """
    branches = Placement.objects.on(request.on).branches().under(place.path)
    exams: QuerySet[Any] = find_visible_exams(request).filter(
        withdrawn_at=None, starts_on__lte=request.on, ends_on__gte=request.on
    )
    exams = exams.filter(filter_for_branches(branches), org_path__in=[place.path, *trees.above(place.path)])
    yield Lookup(exams.order_by("ends_on", "id")[:MAX_HOME_LINES], OpenExam, _describe_open_exams)


def _select_open_exams(place_id: UUID, organization_id: UUID, on: date) -> QuerySet[Any, Any]:
    exams = Exam.objects.filter(withdrawn_at=None, starts_on__lte=on, ends_on__gte=on)
    is_for_branch = filter_for_branches(Placement.objects.branches().filter(pk=place_id))
    return exams.placed(on).filter(Q(organization=organization_id) | is_for_branch).order_by("ends_on", "id")


def _describe_open_exams(exams: list[OpenExam], section: Section = Section.WAITING) -> Iterator[ToDo]:
    """Yield a `ToDo` for each open exam. Required exams go in `section`, and voluntary ones in the news section."""
    for exam in exams:
        title = gettext("The exam “{title}” is open until {day}").format(
            title=exam.title, day=format_day(exam.ends_on, "short")
        )
        yield ToDo(
            title,
            Exam(basis=exam.basis).obligation,
            reverse("exams:exam", args=[exam.id]),
            "learn",
            due_on=exam.ends_on,
            section=section if exam.basis else Section.NEWS,
        )


def _write_answer(question: Question, given: Answers) -> str:
    words: dict[str | bool, str] = {**TRUTH_SIGNS, **dict(zip(LETTERS, question.options, strict=False))}
    return "；".join(words.get(value, str(value)) for value in given)
