"""An office signs with its formal name and series, which it sees and corrects on a draft."""

from datetime import timedelta

import pytest

from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.actions.letterheads import confirm_letterhead
from taizhang.domain.reports.actions.reports import approve_report, draft_report, sign_report
from taizhang.domain.reports.documents import letter_document
from taizhang.domain.reports.letterheads import propose_name, propose_series
from taizhang.domain.reports.models import Report, Template
from taizhang.domain.reports.typesetting.document import unpack_document
from taizhang.kernel.periods import Period
from tests.support.factories import inspections
from tests.support.factories.reports import hand
from tests.support.scenarios.district import actor, browser_of

pytestmark = pytest.mark.slow
QUESTION = "请确认发文机关名称和代字"
NAME = "中共郑州市二七区淮河路街道工作委员会"


@pytest.mark.parametrize(
    ("name", "above", "formal"),
    [
        ("二七区委", "", "中共二七区委员会"),
        ("中共沁阳市委员会", "", "中共沁阳市委员会"),
        ("太行街道党工委", "中共沁阳市委员会", "中共沁阳市太行街道工作委员会"),
        ("马寨镇党委", "中共郑州市二七区委员会", "中共郑州市二七区马寨镇委员会"),
        ("区教育局党委", "中共郑州市二七区委员会", "中共郑州市二七区教育局委员会"),
        ("沁阳市卫健委党总支", "中共沁阳市委员会", "中共沁阳市卫健委总支部委员会"),
    ],
)
def test_a_formal_name_is_proposed_from_the_recorded_one_and_the_district(name, above, formal):
    assert propose_name(name, above) == formal


def test_a_series_is_proposed_from_the_place():
    proposed = [propose_series(name) for name in ("二七区", "沁阳市委", "滑县", "淮河路街道")]
    assert proposed == ["二七党建", "沁阳党建", "滑县党建", "淮河路党建"]


@pytest.mark.django_db
def test_an_office_corrects_the_proposal_on_a_draft_and_signed_reports_never_change(town):
    def draft(month):
        by = actor(town.street_officer)
        return draft_report(kind="supervision-circular", office=town.street, period=Period.parse(month), by=by)

    def read(report):
        return unpack_document(Report.objects.get(pk=report.pk).content)

    first = draft("2018-M04")
    office = browser_of(town.street_officer)
    page = first.get_absolute_url()
    assert QUESTION in office.get(page).text
    office.post(f"{page}letterhead/", {"name": NAME, "series": "淮〔2018〕"})
    assert not Template.objects.exists()
    office.post(f"{page}letterhead/", {"name": NAME, "series": "淮办"})
    assert QUESTION not in office.get(page).text
    assert office.get(f"/reports/templates/versions/{Template.objects.get().pk}/").status_code == 404
    sign_report(report=approve_report(report=first, by=hand()), by=hand())
    second = draft("2018-M05")
    office.post(f"{page}letterhead/", {"name": "中共淮河路街道工作委员会", "series": "淮"})
    assert (read(first).mark, read(first).number) == (f"{NAME}文件", "淮办督查〔2018〕1号")
    assert read(second).signed_by == "中共淮河路街道工作委员会"
    Placement.objects.filter(organization=town.street).update(name="长江路街道党工委")
    assert QUESTION in office.get(second.get_absolute_url()).text


@pytest.mark.django_db
def test_a_letter_keeps_the_letterhead_of_its_day():
    letter = inspections.letter()
    confirm_letterhead(office=letter.office, name=NAME, series="淮", by=hand(at=letter.issued_at + timedelta(hours=1)))
    assert letter_document(letter).mark == letter.office_name
    letter.issued_at += timedelta(hours=2)
    assert (letter_document(letter).mark, letter_document(letter).number) == (NAME, "淮函〔2018〕1号")
