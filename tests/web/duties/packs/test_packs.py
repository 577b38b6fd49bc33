"""Packs are read by everyone, checked line by line, and published beside today's version."""

import copy
from datetime import date
from pathlib import Path

import pytest
import yaml
from django.core.files.uploadedfile import SimpleUploadedFile

from taizhang.domain.duties.models import Pack
from taizhang.domain.duties.packfile.pack import load_pack_file, load_shipped_pack
from taizhang.packs import NATIONAL
from tests.support.factories.duties import ERQI
from tests.support.scenarios.district import browser_of
from tests.support.scenarios.people import assemble
from tests.support.snapshots import once_built

pytestmark = pytest.mark.slow
PAGE = "/packs/erqi-2018/1/"
OFTEN = {"every": "quarter", "warn": 20, "grace": 10}


def read(client, address: str = PAGE) -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def sent(text: str) -> dict[str, SimpleUploadedFile]:
    return {"file": SimpleUploadedFile("next.yaml", text.encode())}


def next_version(**changes) -> str:
    """The default pack as its second version, with a change in an institution."""
    content = copy.deepcopy(dict(load_shipped_pack(ERQI).content))
    content |= {"version": 2, "valid_from": "2019-01-01"}
    content["institutions"][0] |= changes
    return yaml.dump(content, Dumper=yaml.CSafeDumper, allow_unicode=True)


def test_the_address_of_the_packs_opens_the_rules_in_force(signed_in):
    page = read(signed_in("secretary"), "/settings/?view=packs")
    assert 'href="/packs/erqi-2018/1/L05/"' in page
    assert 'href="/settings/?view=packs&amp;part=versions"' in page


def test_versions_are_listed_with_their_days(signed_in):
    page = read(signed_in("secretary"), "/settings/?view=packs&part=versions")
    assert "第1版" in page
    assert "有效" in page
    assert "检查制度清单文件" not in page
    assert "检查制度清单文件" in read(signed_in("district_officer"), "/settings/?view=packs&part=versions")


def test_a_version_shows_theme_mechanisms_projects_and_all_institutions(signed_in):
    page = read(signed_in("secretary"))
    for rule in load_shipped_pack(ERQI).institutions:
        assert f"{PAGE}{rule.code}/" in page
        assert rule.name.zh in page
    for words in ("基层党建全面提升年", "责任落实机制", "红领", "未完成不超过2项", 'id="lights"'):
        assert words in page
    assert page.count("未核对") >= 11


def test_an_institution_says_its_clause_and_whether_it_applies_to_us(signed_in):
    applies = read(signed_in("secretary"), f"{PAGE}L01/")
    for words in ("第11条", "官方文本的转载", "青禾社区", "到会人数须达到半数", "照片、录像一律不作要求", "党员数：9"):
        assert words in applies
    assert "tz-badge-good" in applies.split("汇金社区第一支部</h2>")[1][:200]
    other = read(signed_in("secretary"), f"{PAGE}L10/")
    assert "不适用" in other.split("汇金社区第一支部</h2>")[1][:200]
    assert "组织种类：党支部" in other


def test_what_does_not_exist_is_not_found(signed_in):
    for address in ("/packs/erqi-2018/9/", "/packs/nothing/1/", f"{PAGE}L99/"):
        assert signed_in("secretary").get(address).status_code == 404, address


def test_each_problem_stands_with_its_line_and_path(signed_in):
    broken = (
        Path(ERQI).read_text("utf-8").replace("weight: 10", "weight: -3", 1).replace("every: month", "every: moon", 1)
    )
    response = signed_in("district_officer").post("/packs/checks/", sent(broken))
    page = response.content.decode()
    assert response.status_code == 422
    line = next(n for n, text in enumerate(broken.splitlines(), 1) if "weight: -3" in text)
    assert f">{line}</" in page
    assert "institutions" in page
    assert "/tmp" not in page
    assert Pack.objects.count() == 1


def test_what_is_no_pack_is_refused_in_words(signed_in):
    for content in (b"\xff\xfe\x00x", b"", b"- a\n- b\n", b"a: [1, 2"):
        upload = SimpleUploadedFile("x.yaml", content)
        response = signed_in("district_officer").post("/packs/checks/", {"file": upload}, follow=True)
        assert response.status_code in {200, 422}, content
        assert Pack.objects.count() == 1, content


@pytest.mark.parametrize(("every", "is_asked"), [("quarter", False), ("year", True)])
def test_a_file_that_asks_less_than_the_regulation_says_so_at_its_button(signed_in, every, is_asked):
    file = sent(next_version(rhythm=OFTEN | {"every": every}))
    assert ("仍然发布" in signed_in("district_officer").post("/packs/checks/", file).text) == is_asked


def test_a_check_shows_what_changes_even_in_a_file_in_gbk_and_publishes_nothing(signed_in):
    upload = SimpleUploadedFile("next.yaml", next_version(rhythm=OFTEN).encode("gb18030"))
    page = signed_in("district_officer").post("/packs/checks/", {"file": upload}).text
    assert "第1版相比的变化" in page
    assert "频次" in page
    assert "到期前20天提醒" in page
    assert "支部党员大会" in page
    assert Pack.objects.count() == 1


def test_a_check_says_for_how_many_organisations_it_holds(signed_in):
    page = (
        signed_in("district_officer")
        .post("/packs/checks/", sent(next_version(applies_if="members > 8")))
        .content.decode()
    )
    assert "适用的党组织数" in page
    assert "members &gt; 8" in page


def test_a_checked_pack_is_published_once(signed_in):
    client = signed_in("district_officer")
    for _time in range(2):
        response = client.post("/packs/publications/", {"text": next_version(rhythm=OFTEN).replace("\n", "\r\n")})
        assert response.status_code == 303
        assert response.url == "/packs/erqi-2018/2/"
    assert Pack.objects.get(version=2).valid_from == date(2019, 1, 1)
    assert "待生效" in read(client, "/settings/?view=packs&part=versions")
    assert "新版本自" in read(client, "/settings/?view=packs")


def test_a_pack_that_begins_in_days_already_issued_is_refused(signed_in):
    text = next_version(rhythm=OFTEN).replace("2019-01-01", "2018-04-15")
    response = signed_in("district_officer").post("/packs/publications/", {"text": text}, follow=True)
    assert "已" in response.content.decode()
    assert Pack.objects.count() == 1


def test_only_the_district_checks_and_publishes(signed_in):
    for part in ("secretary", "street_officer", "leader"):
        client = signed_in(part)
        assert client.post("/packs/checks/", sent("x")).status_code == 403, part
        assert client.post("/packs/publications/", {"text": "x"}).status_code == 403, part


def test_a_brand_new_district_has_no_pack_yet(db, settings):
    settings.TODAY = date(2018, 5, 18)
    client = browser_of(once_built("cast", assemble).district_officer)
    assert "尚未发布制度清单" in read(client, "/settings/?view=packs")
    page = client.post("/packs/checks/", sent(Path(ERQI).read_text("utf-8"))).content.decode()
    assert "包含的内容" in page


def test_every_page_costs_a_fixed_number_of_queries(signed_in, django_assert_max_num_queries):
    client = signed_in("secretary")
    for address in (PAGE, f"{PAGE}L01/"):
        client.get(address)
        with django_assert_max_num_queries(15):
            client.get(address)


def test_everybody_reads_what_inspectors_will_look_at(signed_in):
    client = signed_in("secretary")
    page = read(client)
    assert all(f"{PAGE}checklists/{each.category}/" in page for each in load_shipped_pack(ERQI).checklists)
    villages = load_shipped_pack(ERQI).checklist("B")
    page = read(client, f"{PAGE}checklists/B/")
    for item in villages.items:
        assert f">{item.code}</b>" in page and item.text.zh in page
    for words in ("四议两公开", "第12条", "关键条目：不符合，本部分不得分", "现场核对", "推算、建议"):
        assert words in page
    assert client.get(f"{PAGE}checklists/Z/").status_code == 404


def test_a_check_shows_what_a_version_changes_in_the_checklists(signed_in):
    content = yaml.load(next_version(), yaml.CSafeLoader)
    first = content["checklists"]["sections"][0]["items"]
    first[0]["weight"] = 9
    first.pop(1)
    text = yaml.dump(content, Dumper=yaml.CSafeDumper, allow_unicode=True)
    page = signed_in("district_officer").post("/packs/checks/", sent(text)).content.decode()
    assert "街道社区党组织建设标准" in page and "访谈 · 9 · " in page and "K1.2" in page


def test_each_version_is_taken_along_as_a_file_that_says_the_same(signed_in, tmp_path):
    response = signed_in("secretary").get(f"{PAGE}?format=yaml")
    assert response["Content-Disposition"] == 'attachment; filename="erqi-2018-v1.yaml"'
    file = tmp_path / "pack.yaml"
    file.write_bytes(response.content)
    assert load_pack_file(file).sha256 == Pack.objects.get().sha256


def test_a_pack_that_ships_is_taken_along_or_checked_to_follow_the_one_in_force(signed_in):
    client = signed_in("district_officer")
    page = read(client, "/packs/shipped/")
    assert "基层党组织通用制度清单" in page and 'href="/packs/shipped/national/"' in page
    assert client.get("/packs/shipped/national/").content == NATIONAL.read_bytes()
    assert client.get("/packs/shipped/nothing/").status_code == 404
    checked = client.post("/packs/checks/", {"shipped": "national"}).content.decode()
    assert "valid_from: 2018-06-01" in checked and "第1版相比的变化" in checked
