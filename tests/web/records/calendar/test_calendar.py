"""The calendar shows worked and free days, the activity day, and what is due."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.calendar import seed_calendar
from taizhang.domain.orgs.models import CalendarDay
from taizhang.domain.records.actions.reviews import approve_records
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor, gathering
from tests.web.records.calendar.helpers import cell, read

pytestmark = pytest.mark.slow


def test_holidays_and_made_up_days_are_marked(signed_in):
    assert "年的节假日尚未录入" in read(signed_in("district_officer"))
    seed_calendar(first_year=2018, last_year=2018, by=SEED)
    page = read(signed_in("secretary"))
    assert "劳动节 · 休" in cell(page, "2018-05-01")
    april = read(signed_in("secretary"), "/calendar/?month=2018-04")
    assert "劳动节 · 上班" in cell(april, "2018-04-28")
    CalendarDay.objects.all().delete()
    assert "劳动节" not in read(signed_in("secretary"))


def test_an_office_sees_how_many_of_those_below_are_done(signed_in, cast):
    approve_records(submission_ids=[gathering(cast, "L05").submission_id], by=actor(cast.street_officer))
    owed = Duty.objects.filter(institution="L05", occurrence="2018-M05").placed(date(2018, 5, 18)).under("/1/").count()
    day = cell(read(signed_in("district_officer")), "2018-05-16")
    assert f"1<i>/</i>{owed}" in day
    assert "institution=L05" in day
    own = read(signed_in("district_officer"), "/calendar/?reach=own")
    assert "institution=L05&amp;period" not in own

    assert "1次会议活动" in day and "/records/0" not in day


def test_duties_and_meetings_stand_on_their_days_in_the_grid_and_the_list(signed_in, cast):
    grid, listed = (read(signed_in("secretary"), f"/calendar/{more}") for more in ("", "?view=list"))
    for duty in Duty.objects.filter(organization=cast.first, due_on__month=5, due_on__year=2018):
        assert f"/duties/{duty.pk}/" in grid
        assert f"/duties/{duty.pk}/" in listed

    # A duty and a meeting stand on their day, and those of another branch do not.
    assert "tz-due-done" not in cell(grid, "2018-05-16")
    own = gathering(cast)
    approve_records(submission_ids=[own.submission_id], by=actor(cast.street_officer))
    theirs = gathering(cast, of=cast.second, by=cast.other_secretary)
    day = cell(read(signed_in("secretary")), "2018-05-16")
    assert "tz-due-done" in day and f"/duties/{own.duties.get().pk}/" in day
    assert f"/records/{own.pk}/" in day and str(theirs.pk) not in day
    assert read(signed_in("secretary"), "/calendar/?state=done").count('class="tz-due ') == 1
    assert 'class="tz-due ' not in cell(read(signed_in("secretary"), "/calendar/?institution=L14"), "2018-05-16")


def test_an_unreadable_month_is_refused_in_words(signed_in):
    for text in ("2018-13", "mai", "2018-05-01"):
        response = signed_in("secretary").get(f"/calendar/?month={text}")
        assert response.status_code == 422, text
        assert f"“{text}”不是月份。请写成 2018-05 的样式。" in response.content.decode(), text


def test_nobody_looks_beyond_his_reach(signed_in):
    assert signed_in("secretary").get("/calendar/?organization=HJ2").status_code == 404
    assert signed_in("member").get("/calendar/").status_code == 403


def test_a_week_and_a_day_are_shown_with_what_stands_on_them(signed_in, cast):
    week = read(signed_in("secretary"), "/calendar/?view=week&day=2018-05-16")
    assert week.count("<td") == 7
    assert "day=2018-05-07&amp;view=week" in week  # the week before
    theme = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    day = read(signed_in("secretary"), "/calendar/?view=day&day=2018-05-16")
    assert f"/duties/{theme.pk}/" in day
    assert "2018年5月17日" not in day.split("tz-duties")[1]


def test_visits_stand_in_the_calendar_of_who_is_visited_and_of_who_comes(signed_in, cast):
    from tests.support.factories.inspections import cancellation, visit

    coming = visit(cast.first, date(2018, 6, 12))
    page = read(signed_in("secretary"), "/calendar/?month=2018-06")
    assert f"/visits/{coming.pk}/" in cell(page, "2018-06-12")
    assert "二七区委督查" in cell(page, "2018-06-12")
    assert "1次督查" in cell(read(signed_in("district_officer"), "/calendar/?month=2018-06"), "2018-06-12")
    mine = read(signed_in("district_officer"), "/calendar/?month=2018-06&reach=own")
    assert "督查汇金社区第一支部" in cell(mine, "2018-06-12")
    assert f"/visits/{coming.pk}/" not in read(signed_in("other_secretary"), "/calendar/?month=2018-06")
    cancellation(coming)
    assert "已取消" in cell(read(signed_in("secretary"), "/calendar/?month=2018-06"), "2018-06-12")


def test_what_begins_is_counted_and_opened(signed_in):
    page = read(signed_in("secretary"), "/calendar/?month=2018-05")
    assert "项开始" in cell(page, "2018-05-01")
    opened = read(signed_in("secretary"), "/calendar/?view=day&kind=starts&day=2018-05-01")
    assert opened.count('class="tz-duty ') > 1


def test_it_offers_the_organisations_within_reach(signed_in):
    page = read(signed_in("district_officer"))
    assert '<option value="410103010"' in page
    assert '<option value="410103010"' not in read(signed_in("secretary"))


def test_today_is_marked_in_words(signed_in):
    assert "今天" in cell(read(signed_in("secretary")), "2018-05-18")


def test_days_that_cannot_be_shown_are_refused_in_words(signed_in):
    for query in ("view=week&day=x", "view=day&day=9999-12-31", "day=0001-01-01&view=week", "month=9999-12"):
        assert signed_in("secretary").get(f"/calendar/?{query}").status_code == 422, query
