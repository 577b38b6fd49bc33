"""Everyone reads the switches and their clauses; only the district office sets one, by a document; all are told."""

from uuid import uuid4

import pytest

from taizhang.domain.notices.models import Notice
from taizhang.domain.switches.definitions import Switch
from taizhang.domain.switches.models import LegalBasis
from taizhang.domain.switches.queries import is_on
from tests.support.factories import policies
from tests.support.scenarios.district import actor

pytestmark = pytest.mark.slow
TYPED = {
    "number": "二七办〔2018〕12号",
    "title": "关于开展试点的通知",
    "issuer": "二七区委办公室",
    "starts_on": "2018-05-18",
    "ends_on": "2018-12-31",
    "because": "上级部署的试点",
}


def read(client, address: str = "/settings/?view=policies") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def test_whoever_works_here_reads_every_switch_with_its_clause_and_all_are_off(signed_in):
    page = read(signed_in("secretary"))
    for words in ("扫码自助报到", "完成率排名", "要求照片佐证", "灯色当日上级可见", "街道和单位自行制表"):
        assert words in page
    assert page.count("国办函〔2026〕12号") >= 4
    assert "人脸识别" in page
    assert "开启至" not in page
    assert page.count(">关闭</span>") == len(Switch)
    for part in ("member", "system_admin"):
        assert signed_in(part).get("/settings/?view=policies").status_code == 403


def test_nobody_but_the_district_office_sets_a_switch(signed_in):
    for part in ("secretary", "street_officer", "leader"):
        client = signed_in(part)
        assert "凭此文件开启" not in read(client, "/policies/ranking/")
        client.post("/policies/ranking/", TYPED)
        assert "只能由区级党建办设置" in read(client, "/settings/?view=policies")
        assert not LegalBasis.objects.exists()


def test_a_wrong_document_is_answered_beside_the_form_and_nothing_typed_is_lost(signed_in):
    for wrong, said in (
        ({"number": ""}, "文号"),
        ({"starts_on": "2018-05-17"}, "不能溯及既往"),
        ({"ends_on": "2020-01-01"}, "最长不超过一年"),
        ({"ends_on": "never"}, "输入一个有效的日期"),
    ):
        answer = signed_in("district_officer").post("/policies/photos/", TYPED | wrong)
        page = answer.content.decode()
        assert answer.status_code == 422, wrong
        assert "关于开展试点的通知" in page, wrong
        assert said in page, wrong
        assert not LegalBasis.objects.exists(), wrong


def test_it_is_switched_off_with_a_reason_and_the_history_says_so(signed_in, cast, settings):
    basis = policies.legal_basis(Switch.PHOTOS, actor(cast.district_officer))
    settings.TODAY = basis.starts_on.replace(day=20)
    client = signed_in("district_officer")
    address = f"/policies/warrants/{basis.pk}/ending/"
    client.post(address, {"because": " "})
    assert is_on(Switch.PHOTOS, on=settings.TODAY)
    assert client.post(address, {"because": "试点结束"}).status_code == 303
    page = read(client, "/policies/photos/")
    assert "试点结束" in page
    assert not is_on(Switch.PHOTOS, on=settings.TODAY)


def test_what_was_just_recorded_is_undone_by_one_press(signed_in, cast):
    client = signed_in("district_officer")
    client.post("/policies/photos/", TYPED)
    basis = LegalBasis.objects.get()
    told = set(Notice.objects.filter(kind="policy-switched").values_list("person_id", flat=True))
    assert {cast.secretary.person_id, cast.street_officer.person_id, cast.leader.person_id} <= told
    assert cast.system_admin.person_id not in told
    assert client.post(f"/policies/warrants/{uuid4()}/ending/").status_code == 404
    assert f"/policies/warrants/{basis.pk}/ending/" in read(client, "/policies/photos/")
    client.post(f"/policies/warrants/{basis.pk}/ending/")
    assert not LegalBasis.objects.exists()


def test_there_is_no_switch_for_what_is_forbidden(signed_in):
    for code in ("location", "face", "online-time"):
        answer = signed_in("district_officer").get(f"/policies/{code}/")
        assert answer.status_code in (404, 422)
        assert "未设开关的功能无法开启" in answer.content.decode()
