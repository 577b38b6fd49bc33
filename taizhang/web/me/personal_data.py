"""Query a person's stored details, who may see them, and who has viewed them."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet
from django.db.models.expressions import RawSQL
from django.utils.translation import gettext, pgettext

from taizhang.core.days import end_of_day
from taizhang.core.models import AuditEntry, AuditSubject
from taizhang.core.statements import bind_text, prepare
from taizhang.domain.access.models import Grant
from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.actions.entries.disclosure import LOOK
from taizhang.kernel import trees
from taizhang.web.orgs.people.endings import format_registration
from taizhang.web.orgs.people.labels import SEX_LABELS, list_with_details
from taizhang.web.registers.personal import find_looks_at, select_entries_naming
from taizhang.web.ui.formats import format_day
from taizhang.web.ui.pages import PageRequest

SEEING = [role.value for role, form in ROLES.items() if Permission.PEOPLE_VIEW in form.permissions]
LOOKS = 50  # The most disclosures that are listed.


@dataclass(frozen=True, slots=True)
class DataViewer:
    """A person who may see a branch's masked member data. `opens` is whether they may also unmask it."""

    name: str
    role: str
    organization: str
    opens: bool


def list_personal_items(person: Person, today: date) -> list[tuple[str, Any]]:
    """List a person's unencrypted details as pairs of label and value."""
    others = {
        "name": (gettext("Name of the member"), person.name),
        "sex": (gettext("Sex"), SEX_LABELS.get(person.sex, "")),  # type: ignore[call-overload]
        "born_on": (gettext("Birthday"), format_day(person.born) if person.born_month_only else person.born_on),
        "registration": (gettext("Registration status"), format_registration(person, today)),
    }
    return list_with_details(person, others)


def find_data_viewers(path: str, request: PageRequest) -> Iterable[DataViewer]:
    """Yield the people whose roles let them see the members of the branch at `path`, nearest first."""
    paths = [path, *reversed(trees.above(path))]
    grants: Any = Grant.objects.on(request.today).placed(request.today).filter(role__in=SEEING, org_path__in=paths)
    for grant in sorted(grants.select_related("person"), key=lambda row: (-len(row.org_path), row.person.sort_key)):
        is_from_above = grant.org_path != path
        if (is_from_above and grant.reach == Reach.OWN) or (not is_from_above and grant.reach == Reach.BELOW):
            continue
        role = ROLES[Role(grant.role)]
        yield DataViewer(
            grant.person.name, str(role.name), grant.org_name, Permission.PEOPLE_REVEAL in role.permissions
        )


def find_looks(person: Person) -> list[AuditEntry]:
    """Return the latest audit entries in which somebody viewed a person's masked details or register entries."""
    disclosures = AuditEntry.objects.about(person.pk).filter(verb="people.reveal").order_by("-number")[:LOOKS]
    return sorted([*disclosures, *find_looks_at(person, LOOKS)], key=lambda look: -look.number)


def find_phone_changes(person: Person) -> list[AuditEntry]:
    """Return the latest audit entries that changed a person's phone number. They do not contain the number."""
    corrections = AuditEntry.objects.about(person.pk).filter(verb="people.amend", details__changed__contains="phone")
    return list(corrections.order_by("-number")[:LOOKS])


def count_looks(person: Person, on: date) -> int:
    """Count how often others viewed a person's masked details or register entries in the month up to `on`."""
    return len(prepare(_select_looks, person.pk, bind_text(str(person.pk)), on).fetch_tuples())


def _select_looks(person_id: UUID, as_text: RawSQL, on: date) -> QuerySet[Any, Any]:
    keys = select_entries_naming(person_id, as_text).order_by().values("pk")
    named = Q(subject_id__in=keys) | Q(number__in=AuditSubject.objects.filter(subject_id__in=keys).values("entry"))
    disclosures = AuditEntry.objects.about(person_id).filter(verb="people.reveal")
    month = {"at__gte": end_of_day(on.replace(day=1) - timedelta(days=1)), "at__lt": end_of_day(on)}
    first, second = (
        rows.filter(**month).exclude(actor_id=person_id).order_by().values_list("number")
        for rows in (disclosures, AuditEntry.objects.filter(named, verb=LOOK))
    )
    return first.union(second).order_by()


def name_look(look: AuditEntry) -> str:
    """Return what an audit entry says was viewed: a personal detail, or the titles of registers.

    A register entry is never named, because it may be somebody else's.
    """
    return str(look.details.get("what") or look.details.get("registers") or pgettext("list", "Register"))
