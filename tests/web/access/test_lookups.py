"""An administrator who types a name, digits or a code gets the one person or organisation that fits."""

import pytest

from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Person, Placement
from taizhang.domain.orgs.secrets import blind_index
from taizhang.web.access import lookups
from tests.domain.access.helpers import add_membership, add_person
from tests.domain.refusals import refused
from tests.support.factories.orgs import SEED, id_number
from tests.web.cast import someone

pytestmark = pytest.mark.slow


def test_namesakes_are_told_apart_by_their_digits_or_offered_with_their_own_branches(tree):
    def add_namesake(number, place):
        person = add_person("李明", id_index=blind_index(number), id_masked=f"**************{number[-4:]}")
        return add_membership(person, place.organization)

    east_number, west_number = id_number(1), id_number(2)
    east, west = add_namesake(east_number, tree.east_first), add_namesake(west_number, tree.west_first)
    assert lookups.find_person_by_name("李明", east_number, None, SEED) == east
    assert lookups.find_person_by_name("李明", west_number[-4:], None, SEED) == west
    with refused("access.namesakes") as refusal:
        lookups.find_person_by_name("李明", "", None, SEED)
    branches = {key: label.split(" · ")[1] for key, label in refusal.value.choices}
    assert branches == {str(east.pk): tree.east_first.name, str(west.pk): tree.west_first.name}


def test_an_applicant_is_found_only_if_they_have_an_account(tree):
    add_person("张申请", applicant_of=tree.east_first.organization)
    staff = someone("staff", "王申请").person
    Person.objects.filter(pk=staff.pk).update(applicant_of=tree.east_first.organization)
    assert lookups.find_person_by_name("王申请", "", None, SEED) == staff
    with refused("access.nobody"):
        lookups.find_person_by_name("张申请", "", None, SEED)


def test_an_account_holder_is_found_by_username_or_else_by_name_among_the_open_accounts(db):
    someone("closed", "曹燕")
    Account.objects.update(is_active=False)
    holder = someone("caoyan", "曹燕").person
    other = someone("wanghui", "王辉").person
    assert lookups.find_account_holder("曹燕") == holder
    assert lookups.find_account_holder("WangHui") == other


def test_an_organisation_is_found_by_its_code_its_name_or_its_short_name(tree):
    Placement.objects.filter(pk=tree.west_first.pk).update(short_name="西一")
    found = [lookups.find_organization_by_name(words) for words in ("W1", "西街第一支部", "西一")]
    assert found == [tree.west_first.organization] * 3
