"""Schemes are read by everyone who sees scores: versions, trees with clause and source, two side by side, files."""

from datetime import date

import pytest
import yaml
from openpyxl import load_workbook

from taizhang.domain.assessments.actions.schemes import publish_scheme
from taizhang.domain.assessments.schemefile.file import from_content
from tests.support.factories import schemes
from tests.support.scenarios.district import browser_of
from tests.web.assessments.schemes.drafting import read

pytestmark = pytest.mark.slow
PAGE = "/schemes/quarter/1/"


def follower(**changes):
    """A second version of the quarter's scheme with a change at its top."""
    content = {**schemes.content(), "version": 2, "valid_from": "2018-07-01", **changes}
    return publish_scheme(scheme_file=from_content(content), by=schemes.OFFICER)


def test_versions_are_listed_with_who_published_them_from_when_and_whether_they_judge(quarter, town):
    follower(fewest=8)
    page = read(browser_of(town.secretary), "/settings/?view=schemes")
    for words in ("第1版", "第2版", "有效", "待生效", "区委党建办 孙丽", "2018年7月1日"):
        assert words in page
    assert "上传办法文件" not in page


def test_a_tree_says_names_weights_reading_clause_and_source(quarter, town):
    page = read(browser_of(town.secretary), PAGE)
    for words in (
        "季度得分",
        "台账",
        "60",
        "实地督查",
        "人工评分",
        "支部党员大会",
        "台账60分，实地督查40分",
        "本办法的建议",
        "较好",
    ):
        assert words in page
    assert "起草新版本" not in page


def test_a_version_is_compared_only_with_one_that_exists(quarter, officer):
    follower(fewest=8)
    assert "适用排名和比例的最少组织数" in read(officer, f"{PAGE}comparison/?with=quarter.2")
    for other in ("", "quarter.9", "nothing.1", "quarter.x"):
        assert officer.get(f"{PAGE}comparison/?with={other}").status_code == 404, other


def test_a_version_is_taken_along_as_the_file_it_came_from(quarter, officer):
    response = officer.get(f"{PAGE}?format=yaml")
    assert yaml.safe_load(response.content) == quarter.content
    assert 'filename="quarter-v1.yaml"' in response["Content-Disposition"]


def test_a_version_is_taken_along_as_a_workbook(quarter, officer, tmp_path):
    file = tmp_path / "quarter.xlsx"
    file.write_bytes(b"".join(officer.get(f"{PAGE}?format=xlsx").streaming_content))
    rows = list(load_workbook(file).active.values)
    assert any("实地督查" in str(row[1]) and row[2] == 40 for row in rows)


def test_whether_a_version_judges_follows_from_the_day(quarter, officer, settings):
    follower(fewest=8)
    settings.TODAY = date(2018, 8, 1)
    page = read(officer, "/settings/?view=schemes")
    assert page.index("第2版") < page.index("有效<") < page.index("第1版")


def test_a_scheme_is_found_by_its_title_and_by_initials(quarter, town):
    response = browser_of(town.secretary).post("/search/", {"q": "季度考核办法"})
    assert PAGE in response.content.decode()


def test_a_district_without_schemes_says_so(town, officer):
    assert "尚未发布考核办法" in read(officer, "/settings/?view=schemes")


def test_a_default_scheme_is_offered_until_unrecorded_attendance_costs_points(town, officer):
    supplied = (schemes.FOLDER / "default-quarter.yaml").read_text()
    offered = []
    for version, text in enumerate((supplied.replace("attendance:stated", "attendance"), supplied), 1):
        content = {**yaml.safe_load(text), "version": version, "valid_from": f"{2017 + version}-01-01"}
        publish_scheme(scheme_file=from_content(content), by=schemes.OFFICER)
        offered.append("通用考核办法有新版本" in read(officer, "/settings/?view=schemes"))
    assert offered == [True, False]


def test_where_no_scheme_is_published_one_begins_with_what_ships(signed_in):
    client = signed_in("district_officer")
    assert 'href="/schemes/shipped/"' in client.get("/settings/?view=schemes").content.decode()
    page = client.get("/schemes/shipped/").content.decode().split("<main")[1]
    assert "月度考核办法" in page and "二七" not in page
    assert b"scheme: month" in client.get("/schemes/shipped/default-month/").content
    assert client.get("/schemes/shipped/nothing/").status_code == 404
    made = client.post("/schemes/drafts/", {"shipped": "default-month"})
    assert "月度考核办法" in client.get(made.url).content.decode()
