"""Branches that follow a general branch in a list, and may belong below it."""

import pytest

from taizhang.domain.orgs.models import Placement
from tests.domain.imports.previews import import_rows, preview_rows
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
        (FIRMS, {KEY: 2}),
        ([("园区党委", 30), *FIRMS[1:]], {"below:园区党委": 2}),
        ([(GENERAL, ""), ("商会第一党支部", ""), ("商会第二党支部", ""), ("东街党支部", "")], {KEY: 2}),
        ([(GENERAL, 31), *FIRMS[1:]], {}),
        ([(GENERAL, 18), *FIRMS[1:]], {}),
        ([(GENERAL, 30), ("西街党支部", ""), *FIRMS[1:]], {}),
        ([("商会党支部", 30), *FIRMS[1:]], {}),
    ]
    for organizations, asked in cases:
        run = preview_rows(build_list(organizations)).run
        assert run.refused == [], organizations
        assert {question["key"]: question["rows"] for question in run.questions} == asked, organizations


def test_the_answer_places_the_branches_below_it_and_the_same_list_then_changes_nothing():
    import_rows(build_list(FIRMS), {KEY: "yes"})
    assert list_branches_below(GENERAL) == {"绿源茶业党支部", "正和物流党支部"}
    again = preview_rows(build_list(FIRMS)).run
    assert (again.added, again.changed, again.unchanged, again.questions) == (0, 0, 4, [])


def test_the_question_does_not_hide_what_else_the_list_adds():
    rows = [
        [*HEADS, "书记"],
        [GENERAL, STREET, 30, ""],
        ["绿源茶业党支部", STREET, 18, "林晓禾"],
        ["东街党支部", STREET, 12, ""],
    ]
    asking = preview_rows(rows)
    assert [question["key"] for question in asking.run.questions] == [KEY]
    assert "林晓禾" in " ".join(asking.notes)
    assert asking.notes == preview_rows(rows, {KEY: "no"}).notes

    # Without an answer the list is imported as it is written.
    import_rows(rows)
    assert list_branches_below(GENERAL) == set()
