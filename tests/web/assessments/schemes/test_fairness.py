"""The pages of drafts and versions show the fairness trial."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from lxml import html

from tests.support.factories.schemes import FIRST_VERSIONS
from tests.web.assessments.schemes.drafting import read
from tests.web.editing.tabs import Tab

pytestmark = pytest.mark.slow
LATE = "at:trees[0].tree.adjusted.late"
WARNING = "得分反而从100.00分降到92.00分"


def read_trial(page: str) -> str:
    return html.fromstring(page).get_element_by_id("fairness").text_content()


def test_a_supplied_default_is_fair_until_an_edit_makes_it_unfair(officer):
    tab = Tab(officer, officer.post("/schemes/drafts/", {"shipped": "default-quarter"}).url, "valid_from")
    assert "未发现问题" in read_trial(tab.text)
    answer = officer.post(tab.action + "effect/", {LATE: "100"})
    assert "期末突击补录得85.00分" in read_trial(answer.text)


def test_an_uploaded_scheme_is_warned_and_can_be_published_all_the_same(officer):
    upload = SimpleUploadedFile("quarter.yaml", (FIRST_VERSIONS / "default-quarter.yaml").read_bytes())
    tab = Tab(officer, officer.post("/schemes/drafts/", {"file": upload}).url, "valid_from")
    assert WARNING in read_trial(tab.text)
    assert WARNING in read_trial(read(officer, tab.save(None, to=tab.action + "publication/").url))
