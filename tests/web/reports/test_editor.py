"""The text of a draft is typed in its sheet; without scripts, in a form that names the numbers."""

import re
from dataclasses import replace
from datetime import date

import pytest

from taizhang.domain.duties.actions.fulfil import fulfil
from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.reports.documents import report_wording
from taizhang.domain.reports.wording import wording_as_text
from taizhang.kernel.periods import Period
from tests.support.factories import duties
from tests.support.scenarios.district import browser_of
from tests.web.reports.helpers import list_printed, read_form

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_numbers_stand_by_their_names_and_are_stored_as_fields(town, draft):
    browser = browser_of(town.street_officer)
    address = f"/reports/{draft.pk}/wording/"
    stored = draft.wording
    for page in (browser.get(f"/reports/{draft.pk}/").content.decode(), browser.get(address).content.decode()):
        assert "duties.owed" not in page
        assert "office.short" not in page
        assert f"/reports/numbers/{draft.citations.get(key='duties.owed').pk}/" in page
    form = read_form(page)
    browser.post(address, form)
    draft.refresh_from_db()
    assert (draft.wording["title"], draft.wording["blocks"]) == (stored["title"], stored["blocks"])

    refused = browser.post(address, form | {"text": "共〖制度事项·应该完成〗次。"}).content.decode()
    assert "〖制度事项·应完成〗" in refused.split("tz-alert-wrong")[1][:1000]
    assert "不能放在标题里" in browser.post(address, form | {"title": "〖近期活动·日期〗"}).content.decode()
    browser.post(address, form | {"text": "共〖制度事项·应完成〗次。"})
    draft.refresh_from_db()
    assert wording_as_text(report_wording(draft)) == "共{{duties.owed}}次。"


def test_an_empty_paragraph_is_not_printed_nor_is_its_heading(town, draft):
    browser = browser_of(town.street_officer)
    address = f"/reports/{draft.pk}/wording/"
    assert not [text for text in list_printed(draft) if re.search("主要成效|上期要求|选填", text)]
    browser.post(address, {"title": "四月", "text": "一、存在问题\n党课偏少。\n二、工作要求"})
    assert list_printed(draft) == ["存在问题", "党课偏少。"]
    browser.post(address, {"title": "四月", "text": "一、存在问题\n二、工作要求\n补上党课。\n三、各支部要按时开会。"})
    assert list_printed(draft) == ["工作要求", "补上党课。", "各支部要按时开会。"]


def test_clauses_about_rare_outcomes_that_did_not_occur_are_left_out_and_other_zeros_stay(town, draft):
    text = (
        "已完成{{duties.met}}次，免办{{duties.waived}}次。其中免办{{duties.waived}}次。\n"
        "发现{{findings.found}}个（其中{{duties.met}}项），销号{{findings.closed}}个，超期{{findings.overdue}}个。"
    )
    browser_of(town.street_officer).post(f"/reports/{draft.pk}/wording/", {"title": "四月", "text": text})
    assert list_printed(draft) == ["已完成0次。其中免办0次。", "发现0个。"]


@pytest.mark.parametrize(
    ("held_on", "recorded_on", "printed"),
    [
        (date(2018, 4, 20), date(2018, 5, 4), "完成率100.0%。"),
        (date(2018, 4, 20), date(2018, 12, 28), "完成率100.0%，按期率0.0%，逾期补录1项，占100.0%。"),
    ],
)
def test_lateness_is_mentioned_only_where_it_occurs(town, draft, held_on, recorded_on, printed):
    others = Duty.objects.exclude(organization=town.first, institution="L02")
    issue_duties(period=Period.parse("2018-M04"), on=date(2018, 4, 1), by=duties.actor())
    others.delete()
    claim = duties.claimed(Duty.objects.get(occurrence="2018-M04"), held_on=held_on)
    fulfil(claims=[replace(claim, recorded_on=recorded_on)], by=duties.actor())
    text = (
        "完成率{{duties.rate}}，按期率{{duties.on_time_rate}}，补开{{duties.made_up}}项，"
        "逾期补录{{duties.entered_late}}项，占{{duties.entered_late_share}}。"
    )
    browser_of(town.street_officer).post(f"/reports/{draft.pk}/wording/", {"title": "四月", "text": text})
    assert list_printed(draft) == [printed]


def test_the_second_of_two_editors_is_asked_and_keeps_what_they_typed(town, draft):
    first = browser_of(town.street_officer)
    second = browser_of(town.district_officer)
    address = f"/reports/{draft.pk}/wording/"
    form = read_form(second.get(address).content.decode())
    first.post(address, read_form(first.get(address).content.decode()) | {"text": "先写的。"})
    asked = second.post(address, form | {"text": "后写的。"})
    assert asked.status_code == 422
    assert "后写的。" in asked.content.decode().split('data-input="text"')[1]
    assert list_printed(draft) == ["先写的。"]
