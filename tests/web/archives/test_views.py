"""The page of a year's archive."""

from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest

from taizhang.domain.archives.models import Archive
from taizhang.domain.orgs.actions.placements import merge_organizations
from tests.support.factories.orgs import SEED
from tests.web.archives.helpers import builds as builds

pytestmark = pytest.mark.slow
PAGE = "/organizations/HJ1/archives/"


def test_a_secretary_archives_the_year_that_has_ended_and_only_she_downloads_it(signed_in, builds):
    secretary = signed_in("secretary")
    recorder = signed_in("recorder")
    assert 'href="/archives/"' in secretary.get("/retention/").text
    assert 'href="/archives/"' not in signed_in("member").get("/retention/").text
    assert "2018年度档案" in secretary.get("/archives/", follow=True).text
    assert "正在生成档案" in secretary.post(f"{PAGE}requests/", {"year": "2018"}, follow=True).text
    builds[0].run()

    address = f"/archives/{builds[0].archive.pk}/"
    assert secretary.get(f"{address}progress/")["HX-Redirect"] == f"{PAGE}?year=2018"
    assert f"{address}file/" in secretary.get(PAGE).text
    download = secretary.get(f"{address}file/")
    assert "党员名册.pdf" in ZipFile(BytesIO(b"".join(download.streaming_content))).namelist()
    assert "上次归档：周建华" in recorder.get(PAGE).text and address not in recorder.get(PAGE).text
    assert recorder.get(f"{address}file/").status_code == 404


def test_an_office_archives_a_merged_branch_and_cancels(cast, signed_in, builds):
    merge_organizations(organization=cast.first, into=cast.second, on=date(2018, 5, 20), because="合并", by=SEED)
    office = signed_in("street_officer")
    for year in ("二〇一八", "9" * 5000, "2019", "0000"):
        assert office.post(f"{PAGE}requests/", {"year": year}).status_code == 303
        assert "2018年度档案" in office.get(PAGE, {"year": year}).text
    assert not Archive.objects.exists()
    office.post(f"{PAGE}requests/", {"year": "2018"})
    for address in (f"{PAGE}?year=2017", "/organizations/HJ2/archives/?year=2018"):
        assert str(builds[0].archive.pk) not in office.get(address).text
    assert str(builds[0].archive.pk) in office.get(f"{PAGE}?year=2018").text
    assert "已取消生成档案" in office.post(f"/archives/{builds[0].archive.pk}/cancellation/", follow=True).text
    builds[0].run()
    assert not Archive.objects.done().exists()
