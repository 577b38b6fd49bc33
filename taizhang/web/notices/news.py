"""Select the notices to show as news, leaving out those that a to-do item already covers."""

import re
from collections.abc import Iterable, Sequence
from uuid import UUID

from django.db.models import F, Func, Q, UUIDField, Value
from django.db.models.functions import Cast

from taizhang.core.statements import Keys, Statement, bind_keys, prepare
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models.notice import Notice, NoticeQuerySet
from taizhang.web.additions import ToDo

KEY = re.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")
# These kinds go only to users who also get a to-do line for the work, and add nothing to it. They exist for the digest.
REQUESTS = (
    Kind.ASSIGNED,
    Kind.ASSIGNMENT_RETURNED,
    Kind.CASE_OPENED,
    Kind.DUES_REMITTED,
    Kind.EXPLAINED,
    Kind.FINDING_HANDED_IN,
    Kind.FINDING_RAISED,
    Kind.FINDING_RETURNED,
    Kind.FORM_SENT,
    Kind.OBJECTION_RAISED,
    Kind.RELIEF_REQUESTED,
    Kind.REPORT_TO_CHECK,
    Kind.REPORT_TO_ISSUE,
    Kind.REPORT_TO_SIGN,
    Kind.STEP_REOPENED,
    Kind.TO_CONFIRM,
    Kind.YEAR_END,
)
# These announce work too, but some who get them have no line for it, such as a clerk who entered a branch's record.
ANNOUNCEMENTS = (
    Kind.ASSIGNMENT_EXTENDED,
    Kind.DEVIATION_PROPOSED,
    Kind.DOUBTED,
    Kind.EXAM_SET,
    Kind.MEETING_CHANGED,
    Kind.OWN_SCORE_DISPUTED,
    Kind.REGISTER_RETURNED,
    Kind.REPORT_RETURNED,
    Kind.RETURNED,
    Kind.STEP_RETURNED,
    Kind.SURVEY_OPENED,
    Kind.VISIT_PLANNED,
)


def find_news(person_id: UUID, work: Iterable[ToDo]) -> Statement:
    """Return a prepared query for a person's notices, without those that the to-do lines in `work` cover."""
    addresses = (f"{line.about} {line.url} {line.action_url}" for line in work)
    keys = {UUID(key) for key in KEY.findall(" ".join(addresses))}
    return prepare(_select_news, person_id, bind_keys(keys))


def drop_announced(events: Iterable[ToDo], notices: Sequence[Notice]) -> list[ToDo]:
    """Return the upcoming `events` that none of the `notices` already announces."""
    links = {notice.link for notice in notices}
    subjects = {str(notice.about_id) for notice in notices}
    return [event for event in events if event.url not in links and subjects.isdisjoint(KEY.findall(event.url))]


def _select_news(person_id: UUID, listed: Keys) -> NoticeQuerySet:
    own = Notice.objects.of(person_id)
    linked = Cast(Func(F("link"), Value(KEY.pattern), function="substring"), UUIDField())
    announced = own.alias(linked=linked).filter(Q(about_id__in=listed) | Q(linked__in=listed), kind__in=ANNOUNCEMENTS)
    return own.exclude(kind__in=REQUESTS).exclude(pk__in=listed).exclude(pk__in=announced.values("pk"))
