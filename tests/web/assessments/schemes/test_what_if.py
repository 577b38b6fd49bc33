"""What-if: the same facts judged twice; who changes and why; a past period; two trees of one; publishing."""

from datetime import date

import pytest
from django.utils import translation

from taizhang.domain.assessments.models import SchemeDraft, SchemeVersion
from taizhang.domain.assessments.schemes import load_scheme_file
from taizhang.domain.orgs.models import Placement
from taizhang.kernel.periods import Period
from taizhang.kernel.scoring import POINT, evaluate
from taizhang.kernel.scoring.grading import Judged, gradable, grade
from taizhang.web.assessments.schemes.content import check_draft, load_all_facts
from taizhang.web.assessments.schemes.reasons import PartChange, describe_parts, explain_change
from taizhang.web.assessments.schemes.what_if import WhatIf
from tests.support.factories.assessments import mark
from tests.support.scenarios.district import browser_of
from tests.web.assessments.schemes.drafting import LEDGER, VISIT, at, here
from tests.web.assessments.schemes.drafting import read as shown

pytestmark = pytest.mark.slow
Q2 = Period.parse("2018-Q2")
TODAY = date(2018, 5, 31)


def tried(draft, changes: dict[str, object], period: Period = Q2) -> WhatIf:
    from taizhang.web.assessments.schemes.content import replace_values

    content = replace_values(draft.content, {path: str(value) for path, value in changes.items()})
    scheme, wrong = check_draft(content)
    assert scheme is not None, wrong
    before = load_scheme_file(draft.base).scheme
    measures = tuple(sorted(before.measures | scheme.scheme.measures))
    facts = load_all_facts(period.year, TODAY, period.contains(TODAY), min(period.last, TODAY), measures)
    return WhatIf(facts, before, scheme.scheme, period)


def test_the_same_scheme_changes_nobody(draft):
    found = tried(draft, {})
    assert found.standings
    assert found.changed == []
    assert [one.before for one in found.grades("")] == [one.after for one in found.grades("")]


def test_both_sides_are_what_the_plain_evaluator_says(draft, visited):
    found = tried(draft, {"bands[0].from": 99, "pack.institutions.L01.weight": 14, "pack.institutions.L05.weight": 6})
    for scheme, side in ((found.before, 0), (found.after, 1)):
        scores = [
            evaluate(scheme.find_tree(category, found.facts.kinds[place]), found.facts.facts(place), Q2)
            for place, category in enumerate(found.facts.categories)
        ]
        marks = [gradable(scheme, score.units, found.facts.facts(place), Q2) for place, score in enumerate(scores)]
        groups = zip(found.facts.categories, found.facts.kinds, marks, strict=True)
        graded = grade(scheme, [Judged((category, kind), units) for category, kind, units in groups])
        for one in found.standings:
            assert one.units[side] == scores[one.place].units
            assert one.grades[side] == graded[one.place].grade


@pytest.mark.parametrize("everybody", [False, True])
def test_the_draft_says_whom_a_veto_hits_and_asks_when_that_is_nearly_all(draft, officer, visited, everybody):
    """It was to hit those whom nobody visited."""
    for place in Placement.objects.exclude(organization=visited.organization) if everybody else ():
        mark(place.organization, period="2018-Q2", measure="mark:visit", numerator=95, denominator=100)
    veto = {"code": "bare", "name": {"zh": "没有走访", "en": "No visit"}, "measure": "mark:visit", "grade": "poor"}
    draft.content["vetoes"] = [veto]
    draft.save()
    page = shown(officer, here(draft))
    assert "“没有走访”使" in page
    assert ("是否设置相反。" in page) is everybody


def test_a_line_that_moves_is_the_reason(draft, visited):
    found = tried(draft, {"bands[2].from": 1})
    (one,) = found.changed
    assert one.key == visited.organization_id
    assert found.direction(one) == 1
    assert "等次线由60.00调整为1.00" in explain_change(found, one).sentence


def test_a_weight_that_changes_names_its_parts(draft, visited):
    found = tried(draft, {LEDGER: 20, VISIT: 80})
    one = found.by_key[visited.organization_id]
    told = explain_change(found, one)
    assert told.sentence.startswith("实地督查 +38.00")
    assert sum(part.change for part in told.parts) == one.units[1] - one.units[0]


def test_the_reasons_add_up_and_begin_with_a_part_that_no_longer_counts():
    gains = {"甲": 6, "乙": 5, "丙": 4, "丁": 2, "戊": 1}
    parts = [PartChange(name, name, 10 * POINT, (10 + gain) * POINT) for name, gain in gains.items()]
    with translation.override("zh-hans"):
        reasons = describe_parts([*parts, PartChange("L02", "支委会", 0, None)])
        assert describe_parts(parts[:4])[-1] == "丁 +2.00"
    assert reasons[0] == "“支委会”不再计分，其他各项权重相应提高"
    assert reasons[1:] == ["甲 +6.00", "乙 +5.00", "丙 +4.00", "其余各项合计 +3.00"]


def test_marks_spread_over_steps_that_hold_everybody_with_a_mark(draft):
    found = tried(draft, {})
    marked = sum(one.units[0] is not None for one in found.standings)
    assert sum(step.before for step in found.marks) == marked
    assert sum(step.after for step in found.marks) == marked


def test_a_dropped_grade_still_stands_on_its_side(draft, officer):
    officer.post(here(draft), {"remove": "bands[1]"})
    draft.refresh_from_db()
    found = tried(draft, {})
    counted = {one.code: (one.before, one.after) for one in found.grades("无")}
    assert counted["fairly"][1] == 0
    assert sum(before for before, _after in counted.values()) == len(found.standings)


def test_the_page_lists_who_changes_with_both_marks_and_why(draft, officer, visited):
    officer.post(here(draft), at({"bands[2].from": 1}))
    page = shown(officer, here(draft, "what-if/"))
    for words in ("各等次组织数", "得分分布", "现行等次", "等次线由60.00调整为1.00", "等次上升"):
        assert words in page
    assert "2018年第2季度" in page


def test_the_list_is_filtered_by_direction_kind_and_name(draft, officer, visited):
    officer.post(here(draft), at({"bands[2].from": 1}))
    better = shown(officer, here(draft, "what-if/?change=better"))
    assert "等次线由" in better
    assert "暂无发生此类变化的党组织" in shown(officer, here(draft, "what-if/?change=worse"))
    everybody = shown(officer, here(draft, "what-if/?change=all&kind=street"))
    assert "等次线由" not in everybody
    assert "现行得分" in everybody


def test_a_past_period_is_tested_back(draft, officer):
    page = shown(officer, here(draft, "what-if/?period=2018-Q1&change=all"))
    assert "2018年第1季度" in page


def test_a_period_that_the_scheme_does_not_judge_is_passed_over(draft, officer):
    for period in ("2018-M05", "2018", "2019-Q1"):
        assert "2018年第2季度" in shown(officer, here(draft, f"what-if/?period={period}")), period


def test_an_organisation_opens_its_two_trees(draft, town, officer):
    officer.post(here(draft), at({LEDGER: 70, VISIT: 30}))
    page = shown(officer, here(draft, f"what-if/{town.first.code}/"))
    for words in ("权重 60", "权重 70", "支部党员大会", "各项得分构成", "尚无数据"):
        assert words in page


def test_the_effect_stands_beside_the_sheet_at_once_and_is_kept(draft, officer):
    response = officer.post(here(draft, "effect/"), at({LEDGER: 70, VISIT: 30}), headers={"HX-Request": "true"})
    page = response.content.decode()
    assert "<html" not in page
    assert "试算结果" in page
    draft.refresh_from_db()
    assert draft.content["trees"][0]["tree"]["weighted"][0]["weight"] == 70


def test_the_list_is_taken_along_as_a_workbook(draft, officer):
    response = officer.get(here(draft, "what-if/?change=all&format=xlsx"))
    assert response["Content-Type"].startswith("application/vnd.openxml")


def test_publishing_says_what_changes_and_judges_from_the_next_quarter(draft, town, officer):
    officer.post(here(draft), at({LEDGER: 70, VISIT: 30}))
    page = shown(officer, here(draft, "publication/"))
    for words in ("台账 · 权重：60 → <b>70</b>", "2018年第3季度", "试算结果"):
        assert words in page
    response = officer.post(here(draft, "publication/"), {"valid_from": "2018-07-01"})
    assert response.url == "/schemes/quarter/2/"
    published = SchemeVersion.objects.get(version=2)
    assert published.valid_from == date(2018, 7, 1)
    assert published.published_by_name == town.district_officer.person.name
    assert not SchemeDraft.objects.exists()
    assert "待生效" in shown(officer, "/settings/?view=schemes")


def test_a_day_from_which_it_cannot_judge_is_refused_and_the_draft_stays(draft, officer):
    for day in ("", "tomorrow", "2018-05-15", "2018-01-01", "2099-01-01"):
        response = officer.post(here(draft, "publication/"), {"valid_from": day})
        assert response.status_code == 422, day
        assert "tz-alert-wrong" in response.content.decode(), day
        assert SchemeVersion.objects.count() == 1, day
        assert SchemeDraft.objects.count() == 1, day


def test_a_draft_with_problems_is_not_published(draft, officer):
    officer.post(here(draft), at({LEDGER: 70}))
    response = officer.post(here(draft, "publication/"), {"valid_from": "2018-07-01"})
    assert response.status_code == 422
    assert "不能发布" in response.text
    assert SchemeVersion.objects.count() == 1


def test_only_the_district_works_on_schemes(draft, town):
    for part in ("secretary", "street_officer", "leader"):
        client = browser_of(getattr(town, part))
        assert client.post("/schemes/drafts/", {"code": "quarter", "version": 1}).status_code == 403, part
        assert client.get(here(draft, "what-if/")).status_code == 403, part


def test_the_pages_cost_few_queries_however_many_are_judged(draft, town, officer, django_assert_max_num_queries):
    officer.post(here(draft), at({"bands[2].from": 1}))
    for page in ("what-if/", f"what-if/{town.first.code}/", "publication/"):
        officer.get(here(draft, page))
        with django_assert_max_num_queries(15):
            officer.get(here(draft, page))


def test_every_organisation_below_the_district_is_judged(draft, town):
    found = tried(draft, {})
    below = Placement.objects.on(TODAY).exclude(organization=town.district)
    assert {one.key for one in found.standings} == set(below.values_list("organization_id", flat=True))
