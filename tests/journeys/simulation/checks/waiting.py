"""What waits, waits for something that still exists."""

import re
from collections import defaultdict
from collections.abc import Callable
from contextlib import nullcontext
from datetime import timedelta

from django.utils import timezone
from lxml import html

from taizhang.domain.access.models import Grant
from taizhang.domain.access.roles import Role
from taizhang.domain.assessments.models import Assessment, Stage
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.notices.waiting import find_notices_to_act_on
from taizhang.kernel.errors import Refused
from taizhang.modules.appraisal.models import ScoreRound
from taizhang.modules.experts.models import Consultation
from taizhang.modules.learning.models import Answer, Invitation
from tests.journeys.simulation.checks import Problems
from tests.journeys.simulation.district import District
from tests.journeys.simulation.users import User, rolled_back

IDENTIFIER = re.compile(r"[0-9a-f-]{36}|\b[BS]\d+|\d[\d-]*|\?.*")
TABS = ("/inbox/", "/inbox/?view=later")
BUTTON_OF_OPEN_LINE = ".//*[@class='tz-queue']/article/*[@class='tz-decision-answers']/form"
MOST_LINES = 4  # of one list, each of another kind
# These forms do what a line asks for, so they must succeed wherever they are shown. Each has the fields to type in.
DECISIONS = {
    "/dues/relief/*/decision/": {},
    "/dues/remittances/*/decision/": {},
    "/reviews/*/approval/": {"because": "已查阅纸质会议记录。"},
    "/reviews/approvals/": {},
    "/elections/*/confirmation/": {},
    "/me/courses/*/answer/": {},
    "/scores/deviations/*/confirmation/": {},
    "/findings/*/acceptance/": {},
    "/reports/*/approval/": {},
    "/duties/*/explanation/answer/": {"words": "已了解"},
    "/cases/*/answer/": {"words": "已了解"},
}
# This states a second time, apart from the product, what a notice of each kind waits for.
SUBJECTS: dict[Kind, Callable] = {
    Kind.COURSE_INVITATION: lambda notice: Invitation.objects.filter(
        course=notice.about_id, person=notice.person_id, answer=Answer.NONE, course__entry__removed_at=None
    ),
    Kind.SCORE_PREVIEW: lambda _notice: Assessment.objects.filter(stage=Stage.PREVIEW),
    Kind.ADVICE_WANTED: lambda notice: Consultation.objects.filter(pk=notice.about_id, withdrawn_at=None),
    Kind.OWN_SCORE_SHOWN: lambda notice: ScoreRound.objects.filter(pk=notice.about_id, closed_at=None),
}


def check_queues(district: District) -> Problems:
    """Each coming course has one place. A present member holds it, and it is not free while somebody waits."""
    coming = Invitation.objects.filter(course__sessions__held_on__gt=district.today, course__entry__removed_at=None)
    rows = list(coming.filter(answer__in=(Answer.ACCEPTED, Answer.WAITING)))
    for row in rows:
        if row.person_id not in district.members or district.members[row.person_id].ending:
            yield "former member", f"{row.person} is still {row.answer} in {row.course}."
        taken = sum(other.course_id == row.course_id and other.answer == Answer.ACCEPTED for other in rows)
        if taken != 1:
            yield "places", f"{taken} people have the one place of {row.course}, and {row.person} is {row.answer}."


def check_notices(district: District) -> Problems:
    """No notice stays on a to-do list once its matter is settled."""
    now = timezone.localtime()
    recent = Notice.objects.filter(kind__in=SUBJECTS, at__gte=now - timedelta(days=31), person__account__is_active=True)
    for notice in recent.select_related("person__account"):
        is_settled = not SUBJECTS[notice.kind](notice).exists()
        if is_settled and notice in find_notices_to_act_on(notice.person.account, now).fetch():
            yield notice.kind, f"{notice.person.account.username} is still asked about {notice.about_label}."


def check_to_do_list(district: District) -> Problems:
    """Follow some lines on the list of an office or of a secretary."""
    role = district.random.choice([Role.SECRETARY, Role.SECRETARY, Role.OFFICE, Role.OFFICE, Role.DISTRICT_OFFICE])
    user = district.sign_in(Grant.objects.on(district.today).filter(role=role).values("person"))
    lines = defaultdict(list)
    for tab in TABS:
        for line in user.open(tab).find_class("tz-task"):
            lines[_find_kind(line)].append(line)
    for kind in sorted(lines, key=district.draw_lots())[:MOST_LINES]:
        line = district.random.choice(lines[kind])
        try:
            _follow(user, line)
        except Refused as refusal:
            yield kind, f"{user.account.username} has “{_read(line)}”, but {refusal}"


def _find_kind(line: html.HtmlElement) -> str:
    """Find a line's kind by its address. All decisions open on the to-do page, so their verbs tell them apart."""
    link = line.xpath(".//a")[0]
    kind = IDENTIFIER.sub("*", link.get("href"))
    return kind + _read(link).partition("：")[0] if kind == "/inbox/*" else kind


def _follow(user: User, line: html.HtmlElement) -> None:
    """Press the button of a line, and make the first decision that its page offers."""
    forms = line.xpath(".//form")
    if not forms:
        address = line.xpath(".//a/@href")[-1]
        with rolled_back() if address.startswith("/notices/") else nullcontext():  # Opening a notice marks it as read.
            page = user.open(address)
        forms = page.xpath(BUTTON_OF_OPEN_LINE)
        forms += [form for form in page.iter("form") if IDENTIFIER.sub("*", form.action or "") in DECISIONS]
    for form in forms[:1]:
        with rolled_back():
            user.submit(form.action, **read_answer(form) | DECISIONS.get(IDENTIFIER.sub("*", form.action), {}))


def read_answer(form: html.FormElement) -> dict[str, str]:
    """Return what a form sends when its first button is pressed."""
    pressed = {button.get("name"): button.get("value") for button in form.xpath("(.//button)[1][@name]")}
    return {name: value or "" for name, value in form.form_values()} | pressed


def _read(line: html.HtmlElement) -> str:
    return " ".join(line.text_content().split())
