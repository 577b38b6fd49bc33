"""Reports through the interface: drafted, worded, checked by another, signed, issued, recalled; each step once."""

import pytest

from taizhang.domain.reports.models import Report
from tests.support.snapshots import built_once
from tests.web.api.programs import new, problem, program_of
from tests.web.api.reported import ITEM

pytestmark = pytest.mark.slow
APRIL = {"kind": "monthly-report", "organization": "410103010", "period": "2018-M04"}


@pytest.fixture
@built_once
def draft(cast) -> str:
    """The address of what the street's officer has drafted."""
    officer = program_of(cast.reloaded("street_officer"))
    return f"reports/{officer.post('reports', {'id': new(), **APRIL}).json()['id']}"


@pytest.fixture(autouse=True)
def folder(settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path


def acted(program, where: str, noun: str, **body):
    """What a step of a report comes to, sent twice."""
    tag = program.get(where).headers["ETag"]
    said = {"id": new(), **body}
    first, second = (program.post(f"{where}/{noun}", said, if_match=tag) for _time in range(2))
    assert (first.status_code, second.status_code) == (201, 200), (noun, first.content, second.content)
    assert first.json() == second.json()
    return first.json()


def test_a_period_is_told_once_however_often_a_report_is_asked_for(program):
    officer = program("street_officer")
    body = {"id": new(), **APRIL}
    first = officer.post("reports", body)
    second = officer.post("reports", body)
    assert (first.status_code, second.status_code) == (201, 200)
    assert first.json() == second.json()
    other = officer.post("reports", {**body, "id": new()})
    assert (other.status_code, other.json()["id"]) == (200, first.json()["id"])
    assert problem(officer.post("reports", {**body, "period": "2018-M03"})) == (409, "api.other-content")
    line = officer.get("reports").json()["items"][0]
    assert line.items() <= first.json().items()


@pytest.mark.parametrize(
    ("changes", "refusal"),
    [
        ({"period": "2018-M06"}, (422, "reports.not-over")),
        ({"period": "2018-Q1"}, (422, "reports.period")),
        ({"period": "May"}, (422, "periods.unreadable")),
        ({"kind": "poem"}, (422, "reports.unknown-kind")),
        ({"kind": "policy", "subject": "长" * 121}, (422, "api.shape")),
        ({"organization": "HJ1"}, (422, "reports.not-own")),
        ({"organization": "JYJ"}, (404, "orgs.unknown")),
    ],
)
def test_what_cannot_be_told_is_refused_in_a_sentence(program, changes, refusal):
    assert problem(program("street_officer").post("reports", {"id": new(), **APRIL, **changes})) == refusal
    assert problem(program("secretary").post("reports", {"id": new(), **APRIL})) == (403, "api.scope")
    assert not Report.objects.exists()


def test_words_are_changed_in_the_version_that_was_read_and_numbers_stay_fields(program, draft):
    officer = program("street_officer")
    where = f"{draft}/wording"
    read = officer.get(where)
    body = {"id": new(), "title": "{{office.short}}四月情况", "text": "一、情况\n应完成{{duties.owed}}项。"}
    assert problem(officer.put(where, body)) == (428, "api.if-match")
    changed = [officer.put(where, body, if_match=read.headers["ETag"]) for _time in range(2)]
    assert [one.status_code for one in changed] == [200, 200]
    assert changed[0].json()["text"] == body["text"]
    assert officer.get(draft).json()["title"] == "五里堡街道四月情况"
    assert "{{" not in officer.get(draft).json()["text"]
    assert problem(officer.put(where, {**body, "id": new()}, if_match=read.headers["ETag"])) == (412, "api.stale")
    assert problem(officer.put(where, {**body, "id": new(), "title": "长" * 121}, if_match="*"))[0] == 422
    mistyped = officer.put(where, {**body, "id": new(), "text": "{{duties.owing}}"}, if_match="*")
    assert problem(mistyped)[0] == 422 and "duties.owing" in mistyped.json()["detail"]


def test_it_is_checked_by_another_signed_issued_and_recalled(program, draft):
    writer = program("street_officer")
    other = program("district_officer")
    leader = program("leader")
    assert problem(writer.change(f"{draft}/approval", draft)) == (422, "reports.own-hand")
    assert problem(leader.change(f"{draft}/signature", draft)) == (409, "workflow.impossible")
    assert acted(other, draft, "approval")["state"] == "checked"
    assert acted(other, draft, "return", because="缺一个支部")["state"] == "draft"
    acted(writer, draft, "renewal")
    acted(other, draft, "approval")
    assert problem(program("secretary").get(draft)) == (404, "reports.unknown")
    signed = acted(leader, draft, "signature")
    assert (signed["state"], signed["number"]) == ("signed", 1)
    issued = acted(writer, draft, "issue", posts=["secretary"])
    assert (issued["state"], issued["people"]) == ("issued", 2)
    assert program("secretary").get(draft).status_code == 200
    recalled = acted(leader, draft, "recall", because="漏了一个支部")
    assert [move["move"] for move in recalled["moves"]][-3:] == ["sign", "issue", "recall"]
    corrected = acted(writer, draft, "correction")
    assert (corrected["state"], corrected["corrects"]) == ("draft", recalled["href"])


def test_a_program_enters_the_copies_and_the_number_and_corrects_the_number(program, draft):
    writer = program("street_officer")
    leader = program("leader")
    acted(writer, draft, "addressing", copies_to="区委组织部")
    assert acted(writer, draft, "addressing")["copies_to"] == "区委组织部"
    acted(program("district_officer"), draft, "approval")
    signed = acted(leader, draft, "signature", document_number="５０")
    assert (signed["number"], signed["document_number"]) == (1, "第50期")
    acted(writer, draft, "issue")
    copy = acted(leader, draft, "renumbering", document_number="5")
    assert (copy["state"], copy["document_number"], copy["corrects"]) == ("signed", "第5期", signed["href"])
    assert (copy["text"], copy["copies_to"], copy["changed_numbers"]) == (signed["text"], "区委组织部", 0)
    assert leader.get(draft).json()["state"] == "recalled"
    assert acted(writer, f"reports/{copy['id']}", "issue")["state"] == "issued"


def test_the_year_of_the_list_is_that_of_the_number(program, draft):
    assert program("street_officer").get("reports?year=2018").json()["items"] == []
    assert len(program("street_officer").get("reports").json()["items"]) == 1


def test_what_was_thrown_away_does_not_come_back_when_an_old_request_does(program):
    officer = program("street_officer")
    body = {"id": new(), **APRIL}
    where = f"reports/{officer.post('reports', body).json()['id']}"
    assert officer.change(f"{where}/removal", where).status_code == 200
    assert problem(officer.post("reports", body)) == (404, "reports.unknown")
    assert not Report.objects.exists()


def test_a_draft_is_thrown_away_once(program, draft):
    officer = program("street_officer")
    body = {"id": new()}
    tag = officer.get(draft).headers["ETag"]
    results = [officer.post(f"{draft}/removal", body, if_match=tag).json()["result"] for _time in range(2)]
    assert results == ["accepted", "duplicate"]
    assert problem(officer.get(draft)) == (404, "reports.unknown")
    assert problem(officer.post(f"{draft}/removal", {"id": new()}, if_match=tag)) == (404, "reports.unknown")


@pytest.mark.parametrize("noun", ["approval", "return", "signature", "issue", "recall", "renewal", "removal"])
def test_who_neither_writes_nor_signs_changes_no_report(program, draft, noun):
    body = {"id": new(), **({"because": "有误"} if noun in ("return", "recall") else {})}
    assert problem(program("secretary").post(f"{draft}/{noun}", body)) == (403, "api.scope")
    assert problem(program("district_officer").post(f"{draft}/{noun}", body)) == (428, "api.if-match")
    if noun not in ("signature", "recall"):
        assert problem(program("leader").post(f"{draft}/{noun}", body)) == (403, "api.scope")


def test_key_items_are_entered_into_a_list_and_taken_out(program, draft):
    officer = program("street_officer")
    june = {**APRIL, "kind": "key-items", "period": "2018-M06"}
    where = f"reports/{officer.post('reports', {'id': new(), **june}).json()['id']}"
    (entered,) = acted(officer, where, "items", **ITEM)["key_items"]
    assert (entered["text"], entered["organization"]["code"]) == (ITEM["text"], ITEM["organization"])
    assert problem(officer.post(f"{where}/items", {"id": new(), **ITEM}, if_match='"old"')) == (412, "api.stale")
    for changes, refusal in (
        ({"basis": " "}, (422, "reports.no-basis")),
        *(
            ({name: "长" * length}, (422, "api.shape"))
            for name, length in (("text", 201), ("basis", 201), ("result", 121))
        ),
        ({"organization": "HJ1"}, (422, "reports.item-lead")),  # its community leads, and shares the work out
        ({"organization": "410103"}, (404, "orgs.unknown")),
    ):
        assert problem(officer.change(f"{where}/items", where, **{**ITEM, **changes})) == refusal
    assert problem(officer.change(f"{draft}/items", draft, **ITEM)) == (422, "reports.no-items")
    assert problem(program("secretary").post(f"{where}/items", {"id": new(), **ITEM})) == (403, "api.scope")
    assert acted(officer, where, f"items/{entered['id']}/removal")["key_items"] == []
