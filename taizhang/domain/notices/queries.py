"""Read one's own notices, and write their text in the language of the reader."""

from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef
from django.utils import translation
from django.utils.formats import date_format
from django.utils.translation import gettext

from taizhang.core.statements import Statement, bind_moment, prepare, prepare_all
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Role
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models.notice import Notice, NoticeQuerySet, Recall
from taizhang.domain.notices.wording import find_rule
from taizhang.kernel.errors import N_, Refused, Word

LISTED_FOR = timedelta(days=30)  # nobody has to read a notice; an older one is only among the others
# Notices of these kinds are lines of the to-do list until they are opened. The others only inform, or announce work
# that has a line of its own there, which stays until the work is done.
WANTING_AN_ACT = frozenset(
    {
        Kind.CIRCULAR,
        Kind.SIGN_IN_CHANGED,
        Kind.FACTOR_REMOVED,
        Kind.IDENTITY_LINKED,
        Kind.KEY_REVOKED,
        Kind.RECOVERY_REQUESTED,
        Kind.ADMINISTRATOR_LEFT,
        Kind.PAPER_ENTERED,
        Kind.SCORE_PREVIEW,
        Kind.OBJECTION_RAISED,
        Kind.DEVIATION_PROPOSED,
        Kind.LETTER_ISSUED,
        Kind.DUES_DISPUTED,
        Kind.ADVICE_WANTED,
        Kind.COURSE_INVITATION,
        Kind.COURSE_CHANGED,
        Kind.COURSE_CANCELLED,
        Kind.OWN_SCORE_SHOWN,
        Kind.STEP_RETURNED,
    }
)


def count_unread(person_id: UUID) -> int:
    """Count the notices that a person has not opened."""
    return prepare_all(Notice).then(NoticeQuerySet.of, person_id).then(NoticeQuerySet.unread).count()


def find_notices_to_act_on(person_id: UUID, now: datetime) -> Statement:
    """Find a person's recent unread notices that want an act."""
    return prepare(_select_wanting_an_act, person_id).filter(at__gte=bind_moment(now - LISTED_FOR))


def _select_wanting_an_act(person_id: UUID) -> NoticeQuerySet:
    notices = Notice.objects.of(person_id).unread().filter(kind__in=sorted(WANTING_AN_ACT))
    return notices.filter(~Exists(Recall.objects.filter(circular=OuterRef("about_id"))))


def open_notice(*, key: UUID, person_id: UUID, now: datetime) -> Notice:
    """Return one's own notice and mark it as read."""
    notice: Notice | None = Notice.objects.of(person_id).filter(pk=key).first()
    if notice is None:
        raise Refused(
            N_("This notice is not in your inbox."),
            N_("It may have been recalled, or deleted because it expired."),
            code="notices.unknown",
        )
    if notice.read_at is None:
        notice.read_at = now
        notice.save(update_fields=["read_at"])
    return notice


def mark_all_read(*, person_id: UUID, now: datetime) -> int:
    """Mark every notice of an inbox as read; return how many were unread."""
    return Notice.objects.of(person_id).unread().update(read_at=now)


def mark_unread(*, person_id: UUID, read_at: datetime) -> int:
    """Undo marking notices as read at one moment, except those for which a new one has come since."""
    rows = Notice.objects.of(person_id)
    same = rows.unread().filter(kind=OuterRef("kind"), about_id=OuterRef("about_id"), about_id__isnull=False)
    return rows.filter(~Exists(same), read_at=read_at).update(read_at=None)


def write_sentence(notice: Notice) -> str:
    """Write the sentence of a notice."""
    return fill_text(find_rule(notice.kind).sentence, {**notice.values, "about": notice.about_label})


def find_kind_name(kind: str) -> str:
    """Return the name of a kind of notice."""
    return gettext(find_rule(kind).name)


def fill_text(text: str, values: Mapping[str, Any]) -> str:
    """Translate a sentence, then fill it; a missing value leaves its placeholder."""
    return gettext(text).format_map(_Values({key: _format_value(key, value) for key, value in values.items()}))


def find_role_word(role: Role) -> Word:
    """Return the name of a role as a word that is translated for each reader."""
    with translation.override("en"):
        return Word(str(ROLES[role].name))


class _Values(dict[str, str]):
    def __missing__(self, key: str) -> str:
        return f"{{{key}}}"


def _format_value(key: str, value: Any) -> str:
    """Format a value: a marked word translated, a date written out, several joined."""
    if isinstance(value, Mapping):
        return gettext(str(value.get("word", "")))
    if isinstance(value, list):
        return gettext(", ").join(_format_value(key, one) for one in value)
    if key.endswith("_on") and value:
        return date_format(date.fromisoformat(str(value)), "DATE_FORMAT")
    return str(value)
