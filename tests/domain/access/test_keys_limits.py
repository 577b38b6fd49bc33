"""The limits of API keys: their days, their number, and the part of the tree that they open."""

from datetime import date

import pytest

from taizhang.domain.access import policy
from taizhang.domain.access.actions.accounts import set_password
from taizhang.domain.access.actions.keys import CreatedKey, KeyEntry, create_key, find_key, revoke_key
from taizhang.domain.access.models import Account, Key
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.actions.placements import close_organization
from taizhang.kernel.errors import Refused
from tests.support.factories import access, orgs
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.people import PASSWORD

VIEW = Permission.ORGS_VIEW


def create(account: Account, name: str = "汇总程序", expires_on: date = DAY) -> CreatedKey:
    """Create a key on 31 May 2018."""
    entry = KeyEntry(name=name, permissions=[VIEW], expires_on=expires_on)
    return create_key(account=account, entry=entry, by=access.actor(account))


def find_acting_account(created: CreatedKey) -> Account:
    """Return the account as it acts through a key."""
    return find_key(created.secret, on=DAY).account


def test_a_key_may_end_on_any_day_from_today_to_a_year_from_today(cast):
    for day in (date(2018, 5, 31), date(2019, 5, 31)):
        assert create(cast.secretary, expires_on=day).key.expires_on == day
    with pytest.raises(Refused) as refused:
        create(cast.secretary, expires_on=date(2019, 6, 1))
    assert refused.value.code == "keys.days"


def test_the_name_of_a_key_has_one_to_sixty_printable_characters(cast):
    assert len(create(cast.secretary, "名" * 60).key.name) == 60
    for name in (" ", "名" * 61, "汇总\n程序"):
        with pytest.raises(Refused) as refused:
            create(cast.secretary, name)
        assert refused.value.code == "keys.name"


def test_the_twenty_keys_of_one_account_do_not_count_against_another(cast):
    values = {"name": "程序", "permissions": [VIEW.value], "made_at": orgs.NOW, "expires_on": DAY}
    Key.objects.bulk_create(Key(account=cast.secretary, digest=str(number), **values) for number in range(19))
    create(cast.secretary)
    with pytest.raises(Refused) as refused:
        create(cast.secretary)
    assert refused.value.code == "keys.many"
    assert create(cast.recorder).key.opens(DAY)


def test_ending_the_keys_of_an_account_revokes_no_key_of_another(cast):
    create(cast.secretary)
    other = create(cast.recorder).key
    set_password(account=cast.secretary, password=PASSWORD, end_keys=True, by=SEED)
    assert list(Key.objects.in_force(DAY)) == [other]


def test_a_revoked_key_is_not_recorded_as_used(cast):
    created = create(cast.secretary)
    revoke_key(key=created.key, by=access.actor(cast.security_admin))
    find_key(created.secret, on=DAY)
    assert Key.objects.get().last_used_on is None


def test_an_account_has_only_the_permissions_of_the_key_through_which_it_acts(cast):
    assert policy.permissions(find_acting_account(create(cast.secretary)), DAY) == {VIEW}


def test_a_key_for_the_street_gives_a_secretary_no_more_than_the_branch(cast):
    account = find_acting_account(access.made_key(cast.secretary, VIEW, over=cast.street))
    assert [place.organization_id for place in policy.reachable(account, VIEW, on=DAY)] == [cast.first.pk]


def test_a_key_for_an_organisation_that_was_closed_opens_nothing(cast):
    branch = orgs.branch(cast.street)
    created = access.made_key(cast.street_officer, VIEW, over=branch)
    close_organization(organization=branch, on=DAY, because="撤销", by=SEED)
    assert not policy.may(find_acting_account(created), VIEW, on=DAY)
