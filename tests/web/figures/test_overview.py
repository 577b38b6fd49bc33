"""The article's numbers as they are today: in sentences, for an office, each leading to what it rests on."""

import re
from html import unescape

import pytest

from taizhang.domain.records.actions.reviews import approve_records
from taizhang.domain.reports.figures import SOURCES, OverviewRefused, load_overview
from tests.support.scenarios.district import actor, browser_of, gathering

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FIGURES = "/overview/?view=figures"


def text_of(response) -> str:
    return response.content.decode()


def test_every_figure_opens_the_rows_of_the_office_that_is_asked_for(cast):
    record = gathering(cast, "L05", "L09")
    approve_records(submission_ids=[record.submission_id], by=actor(cast.street_officer))
    officer = browser_of(cast.district_officer)
    pages = {name: officer.get(f"/figures/{name}/?organization={cast.street.code}") for name in SOURCES}
    assert [name for name, page in pages.items() if page.status_code != 200] == []
    assert f'href="/organizations/{cast.street.code}/' in pages["offices.units"].text
    assert record.title in pages["life.records"].text

    # Another branch held nothing, and a secretary gets no rows of the district.
    assert record.title not in officer.get("/figures/life.records/?organization=HJ2").text
    assert browser_of(cast.secretary).get("/figures/life.records/?organization=410103").status_code == 404

    past = officer.get("/overview/?view=figures&organization=HJ2&on=2018-05-10")
    assert "/figures/life.records/?organization=HJ2&amp;on=2018-05-10" in past.text


def test_the_comparison_with_the_article_has_an_address_of_its_own(cast):
    officer = browser_of(cast.district_officer)
    overview = text_of(officer.get(FIGURES))
    assert "组织领导" in overview
    assert not re.search("对照|tz-items", overview)
    assert "tz-items" in text_of(officer.get("/figures/comparison/"))
    assert "tz-items" not in text_of(browser_of(cast.secretary).get("/figures/comparison/"))


def test_the_portions_of_the_comparison_together_are_the_whole(cast):
    officer = browser_of(cast.district_officer)
    portions = [text_of(officer.get("/figures/comparison/"))]
    while following := re.search(r'hx-get="(\?from=[^"]+)"', portions[-1]):
        portions.append(text_of(officer.get(f"/figures/comparison/{following[1]}", headers={"HX-Request": "true"})))
    lines = re.compile(r'<li class="tz-item">.*?</li>', re.S)
    assert len(portions) > 1
    assert lines.findall("".join(portions)) == lines.findall(text_of(officer.get("/figures/comparison/?all=1")))


def test_the_rows_of_a_figure_stand_under_the_sentence_that_states_it(cast):
    page = browser_of(cast.district_officer).get("/figures/life.institutions/").text
    assert "<h1><mark>19</mark>项组织生活制度实行项目化、台账式、积分制管理。</h1>" in page


def test_a_name_that_is_no_figure_is_refused_with_its_line(tmp_path):
    file = tmp_path / "overview.yaml"
    text = '{zh: "共{life.recordz}场", en: none}'
    head = "overview: x\nsections:\n  - code: a\n    name: {zh: 甲, en: A}\n    sentences:\n"
    file.write_text(f"{head}      - text: {text}\n", "utf-8")
    with pytest.raises(OverviewRefused) as refusal:
        load_overview(file)
    assert "life.recordz" in str(refusal.value)


def test_the_figures_are_calculated_only_when_they_are_asked_for(cast):
    officer = browser_of(cast.district_officer)
    assert "/figures/life.records/" not in officer.get("/overview/").text
    parts = []
    addresses = [FIGURES]
    while addresses:
        parts.append(officer.get(unescape(addresses[0]), headers={"HX-Request": "true"}).text)
        addresses = re.findall('hx-get="([^"]*)"', parts[-1])
    assert "/figures/life.records/" in parts[1] and not any("<main" in part or part.count("<h3>") > 1 for part in parts)
    whole = officer.get(FIGURES).text.partition("tz-programme-figures")[2]
    lines = re.compile("<h3>.*?</ul>", re.DOTALL)
    assert lines.findall("".join(parts)) == lines.findall(whole) and "section=" not in whole
