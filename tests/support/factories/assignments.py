"""Assignments, through their own actions."""

from datetime import date
from importlib import import_module
from typing import Any

from django.apps import apps
from django.db import connection

from taizhang.core.actor import Actor
from taizhang.domain.assignments.actions.assignments import give_assignment
from taizhang.domain.assignments.actions.demands import DemandEntry, give_demand
from taizhang.domain.assignments.models import Assignment, Recipient, Repetition, WatchedRow
from taizhang.domain.assignments.rules import AssignmentEntry
from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Organization
from taizhang.kernel.ids import uuid7
from tests.support.factories import orgs, records
from tests.support.factories.orgs import SEED

DUE = date(2018, 6, 10)


def demand(office: Organization, watch: str, rows: Any, **more: Any) -> Assignment | None:
    """What a bulletin asks about some rows."""
    values = {"id": uuid7(), "text": "各单位要于6月10日前办理完毕。", "due_on": DUE, "report_id": uuid7(), **more}
    entry = DemandEntry(office=office, watch=watch, rows=[row.pk for row in rows], **values)
    return give_demand(entry=entry, by=SEED)


def assignment(office: Organization | None = None, *to: Organization, by: Actor = SEED, **more: Any) -> Assignment:
    """What an office asks of some organisations by hand."""
    upload = more.pop("upload", None)
    keys = [organization.pk for organization in to or [orgs.street()]]
    values = {"text": "走访慰问老党员", "due_on": DUE, **more}
    entry = AssignmentEntry(office=office or orgs.district(), organization_ids=keys, **values)
    return give_assignment(entry=entry, upload=upload, by=by)


def duty_of(given: Assignment, organization: Organization) -> Duty:
    """What one organisation owes of it."""
    return Duty.objects.get(source_id=given.pk, organization=organization)


def recipient() -> Recipient:
    """The part of one organisation."""
    return assignment().recipients.get()


def watched_row() -> WatchedRow:
    """A record that a demand is about."""
    record = records.activity()
    return demand(record.submission.reviewer, "reviews", [record]).recipients.get().rows.get()


def repetition() -> Repetition:
    """A demand that a second bulletin makes again."""
    record = records.activity()
    given = demand(record.submission.reviewer, "reviews", [record])
    demand(record.submission.reviewer, "reviews", [record])
    return given.recipients.get().repetitions.get()


def read_assignments() -> list[dict[str, Any]]:
    """What is stored of the assignments and their duties, except who gave them."""
    names = [field.attname for field in Assignment._meta.fields if field.name != "given_by_name"]
    return list(Assignment.objects.order_by("pk").values(*names, "recipients__duty"))


def migrate_again() -> list[dict[str, Any]]:
    """Delete them, as an earlier version had none, and read what the migration makes."""
    Recipient.objects.all().delete()
    Assignment.objects.all().delete()
    migration = import_module("taizhang.domain.assignments.migrations.0002_key_items_and_resolutions")
    migration.create_assignments(apps, connection.schema_editor())
    return read_assignments()
