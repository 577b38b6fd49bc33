"""Rows of the audit trail, made by an act."""

from datetime import date
from uuid import UUID

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.models import AuditDigest, AuditEntry, AuditSubject, TrustedDay
from taizhang.core.trusted_day import trust_day
from taizhang.core.verification.acceptance import accept_rows
from taizhang.domain.orgs.models import CalendarDay
from taizhang.kernel.ids import uuid7
from tests.support.factories.orgs import SEED


@action
def act_on(*subjects: UUID, by: Actor = SEED) -> None:
    """An act on many."""
    note(Note("tests.many", None, by, subjects=subjects))


@action
def act(verb: str = "tests.act", *, by: Actor = SEED, **details: object) -> None:
    """An act that only leaves its trace."""
    note(Note(verb, None, by, label="试", details=details))


def audit_subject() -> AuditSubject:
    """One of many that an act was about."""
    act_on(uuid7())
    return AuditSubject.objects.latest("pk")


def audit_entry() -> AuditEntry:
    """The trace of an act."""
    act()
    return AuditEntry.objects.latest("number")


def audit_digest() -> AuditDigest:
    """What an act left of the row that it wrote."""
    action(CalendarDay.objects.create)(day=date(2031, 1, 1), is_workday=False, name="元旦")
    return AuditDigest.objects.latest("number")


def trusted_day(day: date = date(2018, 5, 31)) -> TrustedDay:
    """The last day on which the installation ran."""
    return trust_day(day)


def accept_factory_rows() -> None:
    """Take rows that factories made past the actions as they are, so that they are no discrepancies."""
    accept_rows(discrepancies=(), because="测试数据", by=SEED)
