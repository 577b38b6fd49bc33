"""One user opens the protected values of only so many people a day, and a value only for the person it belongs to."""

from dataclasses import replace
from datetime import timedelta

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.imports.rosters.actions.exchange import export_members
from taizhang.domain.orgs.actions.people import reveal_protected_field, reveal_values
from taizhang.domain.orgs.names import placement
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from tests.support.factories import orgs

pytestmark = pytest.mark.django_db
OFFICER = replace(orgs.SEED, name="赵敏", person_id=uuid7())
WHY = "核对党员信息"


def look(person, by=OFFICER, what="phone"):
    return reveal_protected_field(person=person, what=what, because=WHY, by=by)


def test_every_way_of_looking_counts_against_one_limit_a_day(settings):
    settings.REVEALS_A_DAY = 2
    branch = orgs.branch()
    first, second, third = (orgs.person(branch) for _each in range(3))
    look(first)
    reveal_values(people=[first.pk, second.pk], because=WHY, by=OFFICER)
    looks = AuditEntry.objects.count()
    for way in (
        lambda: look(third),
        lambda: reveal_values(people=[third.pk], because=WHY, by=OFFICER),
        lambda: export_members(paths=[placement(branch, OFFICER.on).path], on=OFFICER.on, because=WHY, by=OFFICER),
    ):
        with pytest.raises(Refused) as refusal:
            way()
        assert refusal.value.code == "orgs.reveal-daily"
    assert AuditEntry.objects.count() == looks
    look(second)

    # Each user and each day has a limit of its own.
    newcomer = orgs.person(branch)
    look(third, replace(OFFICER, person_id=uuid7()))
    look(newcomer, OFFICER.later(OFFICER.at + timedelta(days=1)))
    look(orgs.person(branch), OFFICER.later(OFFICER.at - timedelta(days=1)))


def test_a_ciphertext_copied_from_another_row_is_not_opened():
    owner = orgs.person(phone="13800000001")
    other = orgs.person(phone="13800000002")
    other.phone = other.id_number = owner.phone
    assert look(owner) == "13800000001"
    for what in ("phone", "id_number"):
        with pytest.raises(Refused) as refusal:
            look(other, what=what)
        assert refusal.value.code == "orgs.secret-moved"
