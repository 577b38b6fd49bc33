"""Branches that follow a general branch in a list, and may belong below it."""

import pytest

from taizhang.domain.orgs.models import Placement
from tests.domain.imports.previews import import_rows, list_keys, preview_rows
from tests.support.factories.orgs import DAY

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]
HEADS = ["党组织名称", "上级党组织", "党员人数"]
STREET = "五里堡街道"
GENERAL = "商会党总支"
KEY = f"below:{GENERAL}"
FIRMS = [(GENERAL, 30), ("绿源茶业党支部", 18), ("正和物流党支部", "12人"), ("东街党支部", 9)]


def build_list(organizations):
    return [HEADS, *([name, STREET, members] for name, members in organizations)]


def list_branches_below(name):
    places = Placement.objects.on(DAY)
    return {place.name for place in places.filter(parent=places.get(name=name).organization_id)}


def test_a_sum_of_members_or_a_shared_name_raises_the_question():
    cases = [
        (FIRMS, "商会党总支（绿源茶业党支部、正和物流党支部）"),
        ([("园区党委", 30), *FIRMS[1:]], "园区党委（绿源茶业党支部、正和物流党支部）"),
        ([(GENERAL, ""), ("商会第一党支部", ""), ("商会第二党支部", ""), ("东街党支部", "")], "商会第二党支部）"),
        ([(GENERAL, 31), *FIRMS[1:]], ""),
        ([(GENERAL, 18), *FIRMS[1:]], ""),
        ([(GENERAL, 30), ("西街党支部", ""), *FIRMS[1:]], ""),
        ([("商会党支部", 30), *FIRMS[1:]], ""),
    ]
    for organizations, asked in cases:
        run = preview_rows(build_list(organizations)).run
        assert run.refused == [], organizations
        assert [asked in question["text"] for question in run.open_questions] == ([True] if asked else []), asked


def test_the_answer_places_the_branches_below_it_and_the_same_list_then_changes_nothing():
    import_rows(build_list(FIRMS), {KEY: "yes"})
    assert list_branches_below(GENERAL) == {"绿源茶业党支部", "正和物流党支部"}
    again = preview_rows(build_list(FIRMS)).run
    assert (again.added, again.changed, again.unchanged, again.questions) == (0, 0, 4, [])


def test_several_organisations_are_one_question_that_can_be_answered_for_each():
    rows = build_list([*FIRMS, ("园区党委", 9), ("甲厂党支部", 4), ("乙厂党支部", 5)])
    assert list_keys(preview_rows(rows)) == ["below"]
    assert list_keys(preview_rows(rows, {"below": "each"})) == [KEY, "below:园区党委"]
    import_rows(rows, {"below": "yes", KEY: "no"})
    assert (list_branches_below(GENERAL), list_branches_below("园区党委")) == (set(), {"甲厂党支部", "乙厂党支部"})
