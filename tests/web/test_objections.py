"""Objections of all three kinds are raised, withdrawn, shown and answered alike, and so are changes of results."""

from datetime import date
from urllib.parse import urlsplit

import pytest
from lxml import html

from taizhang.domain.access.roles import Role
from taizhang.domain.assessments.models import Deviation, Objection, Override
from taizhang.domain.cases.models import VerdictObjection
from taizhang.domain.inspections.models import FindingObjection
from taizhang.domain.notices.waiting import find_notices_to_act_on
from taizhang.web.ui.clock import now
from tests.support.factories import assessments, cases, inspections, schemes
from tests.support.factories.access import grant
from tests.support.scenarios.district import actor, gathering, read_to_do
from tests.web.returned import read_return

pytestmark = pytest.mark.slow
TEXT = "<b>会议</b>确已召开" + "。" * 1987
ANSWER = "已核对记录本" + "。" * 1994
MODELS = {"objections": Objection, "verdict-objections": VerdictObjection, "finding-objections": FindingObjection}


def read_page(browser, address):
    return html.fromstring(browser.get(address, follow=True).text)


def find_button(page, label):
    return next(iter(page.xpath(f"//main//*[self::a or self::button][normalize-space()='{label}']")), None)


def press(browser, page, label, text=""):
    """Submit the form of a button as a browser would, and return the address of the next page."""
    button = find_button(page, label)
    form = next(button.iterancestors("form"))
    values = dict(form.form_values()) | {area.name: text for area in form.iter("textarea")}
    if button.get("name"):
        values[button.get("name")] = button.get("value")
    return browser.post(button.get("formaction") or form.action, values).url


def count_waiting(browser, kind):
    return len(read_page(browser, f"/inbox/?kind={kind}").xpath("//article//blockquote"))


@pytest.fixture
def preview(cast, settings):
    settings.TODAY = date(2018, 5, 31)
    version = assessments.scheme_version(content=schemes.content())
    assessment = assessments.assessment(organization=cast.district, scheme=version, objections_until=date(2018, 6, 5))
    assessments.result(assessment, cast.first)
    return assessment


def find_address_of_form(kind, cast, preview, secretary):
    """Make something to object to, and return the address that its page gives for objecting."""
    if kind == "objections":
        return f"/scores/assessments/{preview.pk}/objection/?organization={cast.first.code}"
    if kind == "verdict-objections":
        subject = cases.quarter_look(cast.first).get_absolute_url()
    else:
        subject = f"/findings/{inspections.untrue_finding(cast.street, gathering(cast)).pk}/"
    return find_button(read_page(secretary, subject), "提出异议").get("href")


@pytest.mark.parametrize("kind", MODELS)
def test_an_objection_is_raised_withdrawn_and_answered_in_the_same_way(signed_in, cast, preview, kind):
    secretary = signed_in("secretary")
    district = signed_in("district_officer")
    address = find_address_of_form(kind, cast, preview, secretary)

    def open_form():
        page = read_page(secretary, address)
        next(find_button(page, "提交异议").iterancestors("form")).action = address
        return page

    form = open_form()
    first = press(secretary, form, "提交异议", "点错了")
    assert press(secretary, form, "提交异议", "点错了") == first
    page = read_page(secretary, first)
    assert find_button(page, "异议成立") is None
    assert find_button(read_page(district, first), "撤回异议") is None
    assert [press(secretary, page, "撤回异议") for _time in range(2)] == [first, first]
    assert count_waiting(district, kind) == 0

    second = press(secretary, open_form(), "提交异议", TEXT)
    assert find_button(read_page(district, second), "异议成立") is not None
    queue = read_page(district, f"/inbox/?kind={kind}")
    assert queue.findtext(".//article//blockquote") == TEXT
    assert queue.find_class("tz-decision-effect")
    assert urlsplit(press(district, queue, "异议不成立", ANSWER)).path == "/inbox/"

    assert sorted(row.state for row in MODELS[kind].objects.all()) == ["rejected", "withdrawn"]
    page = read_page(secretary, second)
    assert ANSWER in page.text_content()
    assert find_button(page, "撤回异议") is None
    assert signed_in("other_secretary").get(second).status_code == 404


def test_users_are_not_asked_to_answer_what_they_raised_marked_or_named(signed_in, cast, preview):
    district = signed_in("district_officer")
    officer = actor(cast.district_officer)
    assessments.objection(preview, cast.first, by_id=officer.person_id)
    assessments.objection(preview, cast.first, node="")
    assessments.mark(cast.first, period="2017-Q4", by_id=officer.person_id)
    assert count_waiting(district, "objections") == 1
    assessments.mark(cast.first, period=preview.period, by_id=officer.person_id)
    assert count_waiting(district, "objections") == 0

    inspections.finding_objection(inspections.untrue_finding(cast.district, gathering(cast), officer))
    assert count_waiting(district, "finding-objections") == 1
    grant(role=Role.DISTRICT_OFFICE, over=cast.district)
    assert count_waiting(district, "finding-objections") == 0


def test_a_proposed_score_is_sent_back_with_a_reason_which_its_proposer_reads_until_that_is_undone(
    signed_in, cast, preview
):
    grant(cast.street_officer, Role.DISTRICT_OFFICE, cast.district)
    proposer, district = signed_in("street_officer"), signed_in("district_officer")
    values = {"kind": Deviation.OVERRIDE, "organization": cast.first, "proposed_by_id": cast.street_officer.person_id}
    override = assessments.override(preview, units=61_500_000, **values)
    rejection, reopening = (f"/scores/deviations/{override.pk}/{move}/" for move in ("rejection", "reopening"))
    page = f"/scores/assessments/{preview.pk}/"
    because = "缺少<会议>记录"

    def list_told():
        notices = find_notices_to_act_on(cast.street_officer, now()).count()
        return [because in read_return(read_page(proposer, page)), notices == 1]

    def list_undoings(browser):
        return read_page(browser, "/inbox/?view=done").xpath(f"//form[@action='{reopening}']")

    queue = read_page(district, "/inbox/?kind=overrides")
    assert "61.50" in queue.find_class("tz-decision-effect")[0].text
    assert find_button(queue, "通过") is not None
    assert read_page(district, page).xpath(f"//form[@action='{rejection}']//*[@name='because']")
    [form] = queue.xpath(f"//form[.//*[@formaction='{rejection}']][.//*[@name='because']]")
    district.post(rejection, dict(form.form_values()))
    assert Override.objects.waiting().exists()
    district.post(rejection, dict(form.form_values()) | {"because": because}, follow=True)
    assert list_told() == [True, True]
    assert "缺少" in read_to_do(proposer) and len(list_undoings(district)) == 1
    assert because in read_page(district, page).text_content()

    proposer.post(reopening)
    assert not Override.objects.waiting().exists()
    district.post(reopening)
    assert Override.objects.waiting().exists()
    assert not any(list_told()) and not list_undoings(district)

    # A new proposal answers the return, and withdrawing it is no decision.
    district.post(rejection, {"because": because}, follow=True)
    again = assessments.override(preview, units=60_000_000, **values)
    for address in (page, "/inbox/?kind=overrides"):
        [note] = read_page(district, address).xpath("//*[@data-resubmitted]")
        assert because in note.text_content() and "61.50 → 60.00" in note.text_content()
    proposer.post(f"/scores/deviations/{again.pk}/rejection/")
    district.post(reopening)
    assert not Override.objects.waiting().exists()
    assert not any(list_told()) and not list_undoings(district)
    assert "近30天没有您办理过的事项" in proposer.get("/inbox/?view=done").text
