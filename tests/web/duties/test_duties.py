"""One duty, its waiver and its withdrawal; duties in rows; issuing a month."""

import re
from datetime import UTC, date, datetime, timedelta
from html import unescape

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from taizhang.domain.duties.models import Duty, Waiver
from taizhang.domain.orgs.models import Placement
from taizhang.domain.records.actions.reviews import approve_records
from taizhang.kernel.periods import Period
from tests.domain.duties.counting import completion
from tests.support.factories.duties import decision_duty
from tests.support.scenarios.district import actor, gathering

pytestmark = pytest.mark.slow
MAY = Period.parse("2018-M05")
DAY = date(2018, 5, 18)


@pytest.fixture
def theme(cast) -> Duty:
    return Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")


@pytest.fixture
def coming(theme) -> Duty:
    return Duty.objects.filter(organization=theme.organization, due_on=MAY.last).first()


def read(client, address: str) -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def test_a_duty_says_what_when_and_on_which_basis(signed_in, theme):
    page = read(signed_in("secretary"), f"/duties/{theme.pk}/")
    for words in (
        "主题党日",
        "中国共产党支部工作条例（试行）",
        "第16条",
        "2018年5月16日",
        "2018年5月28日",
    ):
        assert words in page
    assert f"/records/new/?organization=HJ1&amp;duty={theme.pk}" in page
    assert "免办该任务" not in page


def test_a_duty_that_is_met_names_the_record(signed_in, cast, theme):
    held = gathering(cast, "L05")
    assert "待审核" in read(signed_in("secretary"), f"/duties/{theme.pk}/")
    approve_records(
        submission_ids=[held.submission_id], by=actor(cast.street_officer, datetime(2018, 5, 17, 2, tzinfo=UTC))
    )
    page = read(signed_in("secretary"), f"/duties/{theme.pk}/")
    assert f"/records/{held.pk}/" in page
    assert "由赵敏审核通过" in page


def test_an_office_waives_with_a_reason_and_takes_it_back(signed_in, theme):
    office = signed_in("street_officer")
    response = office.post(f"/duties/{theme.pk}/waiver/", {"because": "全体赴外地抢险"})
    assert response.status_code == 303
    page = read(signed_in("secretary"), f"/duties/{theme.pk}/")
    assert "全体赴外地抢险" in page
    assert "赵敏" in page
    office.post(f"/duties/{theme.pk}/waiver/withdrawal/", {"because": "已返回"})
    assert not Waiver.objects.standing().exists()


def test_a_waiver_without_a_reason_is_refused_and_nothing_is_written(signed_in, theme):
    office = signed_in("street_officer")
    response = office.post(f"/duties/{theme.pk}/waiver/", {"because": " "}, follow=True)
    assert "必须填写理由" in response.content.decode()
    assert not Waiver.objects.standing().exists()


@pytest.mark.parametrize(
    ("part", "status"), [("secretary", 403), ("leader", 403), ("member", 403), ("district_officer", 303)]
)
def test_only_an_office_waives(signed_in, theme, part, status):
    assert signed_in(part).post(f"/duties/{theme.pk}/waiver/", {"because": "试点"}).status_code == status


def test_a_duty_beyond_reach_is_not_there(signed_in, theme):
    assert signed_in("other_secretary").get(f"/duties/{theme.pk}/").status_code == 404


def test_the_rows_are_those_that_the_number_counts(signed_in, cast):
    approve_records(submission_ids=[gathering(cast, "L05").submission_id], by=actor(cast.street_officer))
    path = Placement.objects.get(organization=cast.street).path
    total = completion(path, MAY, on=DAY, due_so_far=True)[""]
    client = signed_in("street_officer")
    everything = read(client, "/ledger/?view=duties&period=2018-M05&counted=day")
    done = read(client, "/ledger/?view=duties&period=2018-M05&state=done")
    assert everything.count("/duties/0") == total.denominator > 2
    assert done.count("/duties/0") == total.numerator == 1


def test_a_duty_is_listed_before_it_is_due(signed_in, coming):
    for query in ("", "&state=open", "&also=later"):
        page = read(signed_in("street_officer"), f"/ledger/?view=duties{query}")
        assert f"/duties/{coming.pk}/" in page, query
        assert "查看本期全部任务" not in page, query


def test_a_list_that_a_rate_narrows_says_so_and_can_be_widened(signed_in, coming):
    later = Duty.objects.filter(organization=coming.organization, due_on__gt=MAY.last).first()
    client = signed_in("secretary")
    for narrowing, last_day in (("counted=day", 18), ("counted=month", 31), ("also=month", 31)):
        narrow = read(client, f"/ledger/?view=duties&period=2018&{narrowing}")
        assert f"仅列出2018年5月{last_day}日及以前到期" in narrow, narrowing
        assert (f"/duties/{coming.pk}/" in narrow) is (last_day == 31), narrowing
        assert f"/duties/{later.pk}/" not in narrow, narrowing
        widening = re.search(r'href="([^"]*)">查看本期全部任务', narrow)[1]
        assert widening == "?view=duties&amp;period=2018", narrowing
        assert f"/duties/{later.pk}/" in read(client, f"/ledger/{unescape(widening)}"), narrowing


def test_each_bar_of_the_chart_opens_as_many_rows_as_it_says(signed_in, theme):
    Duty.objects.filter(pk=theme.pk).update(grace_until=DAY - timedelta(days=1))
    client = signed_in("street_officer")
    page = read(client, "/ledger/?view=duties&period=2018-M05")
    bars = re.findall(r'href="(\?[^"]*state=(\w+)[^"]*)"[^>]*>.*?([\d,]+)</', page, re.DOTALL)
    told = {state: (int(number), read(client, f"/ledger/{unescape(url)}")) for url, state, number in bars}
    assert told["open"][0] and told["overdue"][0]
    for number, rows in told.values():
        assert rows.count("/duties/0") == number


def test_rows_narrow_by_state_and_institution(signed_in, cast, theme):
    signed_in("street_officer").post(f"/duties/{theme.pk}/waiver/", {"because": "试点"})
    waived = read(signed_in("street_officer"), "/ledger/?view=duties&period=2018&state=waived")
    assert waived.count("/duties/0") == 1
    assert f"/duties/{theme.pk}/" in waived
    assert f"/duties/{theme.pk}/" not in read(
        signed_in("street_officer"), "/ledger/?view=duties&period=2018&institution=L05"
    )


def test_a_secretary_sees_only_his_own_rows(signed_in, cast):
    page = read(signed_in("secretary"), "/ledger/?view=duties&period=2018")
    other = Duty.objects.filter(organization=cast.second).values_list("pk", flat=True)
    assert not any(f"/duties/{key}/" in page for key in other)
    assert signed_in("secretary").get("/ledger/?view=duties&organization=HJ2").status_code == 404


def test_the_rows_leave_as_a_workbook(signed_in):
    response = signed_in("street_officer").get("/ledger/?view=duties&period=2018-M05&format=xlsx")
    assert response.headers["Content-Type"].endswith("sheet")


def test_what_does_not_apply_says_why(signed_in):
    client = signed_in("secretary")
    page = read(client, "/duties/not-applicable/?organization=HJ1")
    assert "民主生活会" in page
    assert "组织种类：党支部" in page


def test_the_district_issues_a_month_and_twice_does_no_harm(signed_in):
    client = signed_in("district_officer")
    first = client.post("/duties/issuances/", {"period": "2018-M06"}).content.decode()
    count = Duty.objects.count()
    second = client.post("/duties/issuances/", {"period": "2018-M06"}).content.decode()
    assert "2018年6月下达结果" in first
    assert "新下达" in first
    assert Duty.objects.count() == count
    assert "原已下达" in second
    assert Duty.objects.filter(occurrence="2018-M06").exists()


def test_the_numbers_of_a_month_that_is_issued_ahead_open_to_its_duties(signed_in):
    client = signed_in("district_officer")
    page = client.post("/duties/issuances/", {"period": "2018-M06"}).text
    for query in ("institution=L05", "period=2018-M06"):
        address = unescape(re.findall(rf'href="(/ledger/\?view=duties&amp;{query}[^"]*)"', page)[0])
        listed = client.get(address).text
        duties = Duty.objects.filter(occurrence="2018-M06", institution="L05")
        assert duties, query
        assert all(str(duty.pk) in listed for duty in duties), query


def test_a_closed_or_unknown_month_is_not_offered(signed_in):
    response = signed_in("district_officer").post("/duties/issuances/", {"period": "2017-M01"})
    assert response.status_code == 422
    assert signed_in("street_officer").get("/duties/issuances/").status_code == 403


def test_one_duty_costs_a_fixed_number_of_queries(signed_in, cast, theme, django_assert_max_num_queries):
    for day in range(1, 10):
        gathering(cast, "L05", held_on=date(2018, 5, day), title=f"第{day}次")
    client = signed_in("secretary")
    client.get(f"/duties/{theme.pk}/")
    with django_assert_max_num_queries(15):
        client.get(f"/duties/{theme.pk}/")


def test_a_committee_reads_its_own_rhythm_and_a_branch_that_of_branches(signed_in, cast):
    """Lectures: committees once a year, branches once a quarter (default pack, L04)."""
    street = Duty.objects.get(organization=cast.street, institution="L04")
    branch = Duty.objects.get(organization=cast.first, institution="L04", occurrence="2018-Q2")
    office = signed_in("street_officer")
    page = read(office, f"/duties/{street.pk}/")
    assert "2018年 · 每年一次" in page
    assert "2018年 · 每季度一次" not in page
    assert " · 每季度一次 · " in read(office, f"/duties/{branch.pk}/")


def test_a_secretary_closes_a_decision_on_its_page_and_opens_it_again(signed_in, cast):
    client = signed_in("secretary")
    place = cast.first.placements.get()
    decided = decision_duty(place, title="清理楼道杂物", decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    address = f"/duties/{decided.pk}/"
    assert f'href="{address}#close"' in client.get("/").content.decode()
    assert f'action="{address}closing/"' in client.get(address).content.decode()
    file = SimpleUploadedFile("清理后.txt", "楼道已清空".encode())
    refused = client.post(f"{address}closing/", {"done_on": "2018-05-16"}, follow=True)
    assert "尚未办结。办理情况" in refused.content.decode()
    client.post(f"{address}closing/", {"done_on": "2018-05-16", "words": "物业已清理", "upload": file})
    page = client.get(address).content.decode()
    assert "物业已清理" in page
    assert "清理后.txt" in page
    assert b"".join(client.get(f"{address}closing/file/")).decode() == "楼道已清空"
    assert "清理楼道杂物" in client.get("/ledger/?view=duties&institution=decision").content.decode()
    client.post(f"{address}closing/withdrawal/")
    assert f'action="{address}closing/"' in client.get(address).content.decode()


def test_the_form_of_a_gathering_keeps_the_decision_it_was_opened_for(signed_in, cast):
    decided = decision_duty(cast.first.placements.get(), decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10))
    page = signed_in("secretary").get(f"/records/new/?organization=HJ1&duty={decided.pk}", follow=True)
    assert re.search(rf'name="duties" value="{decided.pk}"', page.content.decode())
