"""A district, a county, a city or a banner is spoken of as what it is."""

import re

import pytest
from django.utils import translation
from django.utils.translation import gettext

from taizhang.domain.access.rights import ROLES
from taizhang.domain.access.roles import Role
from taizhang.domain.duties.packfile.definitions import FACTS
from taizhang.domain.orgs.kinds import DistrictWord, Kind, parse_level
from taizhang.kernel.errors import Refused
from tests.support.factories import orgs
from tools.checks.catalogue import entries

LEVEL = re.compile(r"(?<![社示])区[委直级里内]|全区|本区(?!划)")


@pytest.mark.parametrize(
    ("name", "level"),
    [
        ("中共郑州市二七区委员会", "区"),
        ("中共沁阳市委员会", "市"),
        ("杞县县委", "县"),
        ("中共达拉特旗委员会", "旗"),
        ("示例党委", None),
    ],
)
def test_the_name_of_the_committee_tells_the_level(name, level):
    assert parse_level(name) == level


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("name", "committee", "office", "english"),
    [
        ("中共郑州市二七区委员会", "区委", "区委党建办", "District committee"),
        ("中共沁阳市委员会", "市委", "市委党建办", "City committee"),
        ("中共杞县委员会", "县委", "县委党建办", "County committee"),
        ("中共达拉特旗委员会", "旗委", "旗委党建办", "Banner committee"),
    ],
)
def test_its_organs_are_named_after_it(name, committee, office, english):
    orgs.organization(kind=Kind.DISTRICT, name=name)
    assert (Kind.DISTRICT.label, ROLES[Role.DISTRICT_OFFICE].name) == (committee, office)
    assert FACTS["kind"].format_value("district", "zh-hans") == committee
    refusal = Refused("全{district}", district=DistrictWord())
    assert refusal.sentence(gettext) == f"全{committee[0]}"
    with translation.override("en"):
        assert Kind.DISTRICT.label == english


def test_no_sentence_takes_every_district_for_a_区():
    assert [text for _key, texts in entries() for text in texts if LEVEL.search(text)] == []
