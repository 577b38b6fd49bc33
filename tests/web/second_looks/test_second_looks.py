"""The district office judges an approval on the record's page; the street and the branch read the verdict."""

from uuid import uuid4

import pytest

from taizhang.domain.cases.models import SecondLook
from tests.web.second_looks.helpers import approve, judge

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LINE = ">复核："


def test_a_doubted_approval_is_one_line_until_it_is_upheld_and_again_when_that_is_withdrawn(signed_in, cast):
    record = approve(cast, cast.street_officer)
    district = signed_in("district_officer")
    assert LINE in district.get("/inbox/").text
    assert LINE not in signed_in("street_officer").get("/inbox/").text
    assert record.title in district.get("/samples/waiting/?doubted=1&period=2018-Q2", follow=True).text
    assert record.title not in district.get("/samples/waiting/?period=2018-Q1", follow=True).text
    assert "spreadsheet" in district.get("/samples/waiting/?format=xlsx")["Content-Type"]
    own = approve(cast, cast.district_officer, of=cast.second, title="本人审核的记录")
    assert "/verdict/" not in district.get(f"/records/{own.pk}/").text
    assert "复核通过的理由" in district.get(f"/records/{record.pk}/").text
    page = signed_in("secretary").get(f"/records/{record.pk}/").text
    assert "或经复核通过后" in page
    assert "/verdict/" not in page

    assert judge(district, record, "upheld", "纸质记录齐全").url == "/inbox/?kind=second-looks"
    assert LINE not in district.get("/inbox/").text
    assert "纸质记录齐全" in signed_in("secretary").get(f"/records/{record.pk}/").text
    assert district.post(f"/samples/verdicts/{uuid4()}/withdrawal/").status_code == 404
    district.post(f"/samples/verdicts/{SecondLook.objects.get().pk}/withdrawal/")
    assert LINE in district.get("/inbox/").text


def test_an_overturned_approval_is_listed_for_its_office_and_period_and_within_scope(signed_in, cast):
    record = approve(cast, cast.street_officer)
    judge(signed_in("district_officer"), record, "neither")
    assert not SecondLook.objects.exists()
    district = signed_in("district_officer")
    following = district.get(judge(district, record, "overturned", "记录与上月雷同").url).text
    assert f"复核退回：{record.title}。" in following
    assert f"/samples/verdicts/{SecondLook.objects.get().pk}/withdrawal/" in following
    street = signed_in("street_officer")
    address = f"/samples/verdicts/?verdict=overturned&office={cast.street.code}&period="
    assert "记录与上月雷同" in street.get(address + "2018-M05").text
    assert "记录与上月雷同" not in street.get(address + "2018-M04").text
    assert "记录与上月雷同" not in street.get(f"/samples/verdicts/?office={cast.district.code}").text
    assert "记录与上月雷同" not in signed_in("other_secretary").get("/samples/verdicts/").text
    assert "复核退回" in street.get(f"/records/{record.pk}/").text
    assert "复核退回：记录与上月雷同" in signed_in("secretary").get("/inbox/").text
