"""An office plans a meeting, holds it, and follows its decisions to the end."""

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest

from taizhang.domain.reports.figures import find_sources
from taizhang.kernel.ids import uuid7
from taizhang.kernel.trees import ROOT
from taizhang.modules.committees.models import Resolution
from tests.support.factories import registers
from tests.web.api.programs import program_of

pytestmark = pytest.mark.slow


def read(client, address: str) -> str:
    response = client.get(address)
    assert response.status_code == 200
    return response.content.decode()


def read_word(client, address: str) -> str:
    return ZipFile(BytesIO(client.get(address).getvalue())).read("word/document.xml").decode()


def plan(client, subject: str, day: str) -> str:
    sent = {"id": uuid7(), "organization": "410103", "series": "standing", "subject": subject, "planned_on": day}
    return client.post("/committees/new/", sent | {"agenda": "1. 听取汇报\n研究奖补"}).url


def test_from_the_agenda_to_the_closed_decision(signed_in, cast, django_assert_max_num_queries):
    office = signed_in("district_officer")
    street = signed_in("street_officer")
    assert "尚未发布" in read(office, "/committees/")
    registers.register("committee-meetings")
    first = plan(office, "研究阵地建设", "2018-05-16")
    assert office.post(first + "holding/", {"held_on": "2018-05-16"}).status_code == 303
    assert find_sources(date(2018, 5, 18))["committee.standing"].value(date(2018, 5, 18), ROOT) == 1
    taken = {"minutes": "会议同意<b>方案", "attendees": "周建国\n李佳"}
    assert office.post(first + "change/", taken).status_code == 303
    decision = {"id": uuid7(), "text": "完成选址", "organization": cast.street.code, "owner": "王主任"}
    refused = office.post(first + "decisions/", decision | {"due_on": "2018-05-01"})
    assert refused.status_code == 422 and "完成选址" in refused.content.decode()
    for _twice in range(2):
        assert office.post(first + "decisions/", decision | {"due_on": "2018-05-30"}).status_code == 303
    second = plan(office, "研究奖补", "2018-06-06")
    assert "完成选址" in read(office, "/inbox/?view=others")
    assert second in read(office, "/inbox/?view=later") and second not in read(office, "/")
    assert read(street, "/").split('id="waiting"')[1].count(">完成选址") == 1
    agenda = read_word(office, second + "agenda.docx")
    assert "完成选址" in agenda and ">1. 听取汇报<" in agenda
    minutes = read_word(office, first + "minutes.docx")
    assert all(words in minutes for words in ("第1次常委会", "会议同意&lt;b&gt;方案", "李佳", "王主任"))
    for address in (first, "/committees/", "/committees/decisions/?state=open"):
        with django_assert_max_num_queries(15):
            assert "研究" in read(office, address)
    closing = {"done_on": "2018-05-18", "words": "已定在汇金路"}
    own = f"/committees/decisions/{decision['id']}/"
    assert f"/duties/{Resolution.objects.get().duty_id}/answer/" in read(street, own)
    assert "研究阵地建设" not in read(street, "/committees/decisions/") + read(street, own)
    assert street.post(own + "withdrawal/", {"because": "不想办"}).status_code == 404
    assert street.post(own + "closing/", closing).status_code == 303
    assert "已定在汇金路" in read(office, own)
    page = read(office, second)
    assert "<li>1. 听取汇报</li><li>2. 研究奖补</li>" in page
    assert "完成选址" not in page + read(office, "/committees/decisions/?state=open")
    [told] = program_of(cast.reloaded("district_officer")).get("committee-decisions").json()["items"]
    assert (told["text"], told["state"]) == ("完成选址", "done")
    key = first.split("/")[2]
    assert first in read(office, f"/registers/entries/{key}/")
    assert 'href="/committees/"' in read(office, "/registers/committee-meetings/")
    assert "登记会议议定事项" in read(office, f"/history/?subject={key}&kind=entry")
    assert street.get(first).status_code == 404
