"""Supplied schemes without a cap or with another total, from the draft to an organisation's score."""

import pytest
from django.urls import reverse

from taizhang.domain.assessments.actions.schemes import create_draft
from taizhang.domain.assessments.models import SchemeVersion
from tests.support.factories.assessments import mark
from tests.support.factories.schemes import content
from tests.support.scenarios.district import MOMENT
from tests.web.assessments.schemes.drafting import at, here, read

pytestmark = pytest.mark.django_db


def draft_of(town, name: str):
    return create_draft(content=content(name), base=None, person=town.district_officer.person, at=MOMENT)


def test_a_total_of_110_is_typed_tried_out_published_and_shown(town, officer):
    draft = draft_of(town, "responsibility-34-points")
    officer.post(here(draft), at({"trees[0].tree.out_of": 110, "bands[0].from": 105}))
    for measure, numerator, denominator in (("mark:study_meetings", 4, 4), ("mark:duties_kept", 31, 32)):
        mark(town.first, period="2018", measure=measure, numerator=numerator, denominator=denominator, at=MOMENT)
    assert "106.76" in read(officer, here(draft, "what-if/"))  # 33 ÷ 34 × 110
    assert officer.post(here(draft, "publication/"), {"valid_from": "2018-01-01"}).status_code == 303
    page = read(officer, "/scores/?kind=year&organization=HJ1")
    assert "<b>106.76</b>" in page
    detail = read(officer, reverse("scores:tree", args=["HJ1", "2018"]))
    assert all(text in detail for text in ("得分106.76，达到", "分数线（105分）", "计6.47分", "计100.29分"))
    assert "÷" not in detail


def test_a_scheme_of_members_is_edited_and_published_like_any_other(town, officer):
    draft = draft_of(town, "member-by-class")
    officer.post(here(draft), at({"trees[0].tree.sum[0].each": 3}))
    assert "离退休党员" in read(officer, here(draft))
    assert read(officer, here(draft, "publication/"))
    assert officer.post(here(draft, "publication/"), {"valid_from": "2018-01-01"}).status_code == 303
    assert SchemeVersion.objects.get().content["trees"][0]["tree"]["sum"][0]["each"] == 3
