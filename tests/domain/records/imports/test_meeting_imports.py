"""Imported meetings are added once, pass the rules of typed records, and can be withdrawn again."""

from dataclasses import replace
from datetime import UTC, date, datetime, time

import pytest
from django.db.models import Sum

from taizhang.domain.duties.actions.seals import JudgedScope, seal_duties
from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.doubts import DoubtAnswer
from taizhang.domain.records.actions.imports import approve_imported, decide_entry_days
from taizhang.domain.records.actions.records import revise_record, withdraw_record
from taizhang.domain.records.actions.reviews import send_back_record
from taizhang.domain.records.comparisons import approvals, records
from taizhang.domain.records.entry import RecordEntry
from taizhang.domain.records.models import Activity, RollKind
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Period
from tests.domain.records.helpers import publish_yearly_scheme
from tests.support.factories.meeting_lists import meeting, offer, take
from tests.support.scenarios.district import actor, gathering

pytestmark = pytest.mark.slow
AUGUST = datetime(2018, 8, 20, 1, tzinfo=UTC)
APRIL = meeting(召开日期="2018-04-16", 录入日期="2018-04-18")


def approve(by, answer=""):
    keys = list(Activity.objects.waiting().values_list("submission_id", flat=True))
    return approve_imported(submission_ids=keys, answer=DoubtAnswer(answer), by=by)


def get_duty(town, month="2018-M04"):
    return Duty.objects.get(organization=town.first, institution="L05", occurrence=month)


def sum_points(town):
    return PointEntry.objects.filter(organization=town.first, person=None).aggregate(sum=Sum("amount"))["sum"] or 0


def lock_april(town, by):
    values = {"label": "四月", "source_id": town.first.pk, "judged": JudgedScope()}
    seal_duties(office=town.district, period=Period.parse("2018-M04"), by=by, **values)


def test_a_longer_file_adds_only_what_is_new_and_nothing_that_was_withdrawn(town):
    take([APRIL, meeting(会议类型="支委会")], town.by)
    withdraw_record(activity=Activity.objects.get(institutions=["L02"]), by=actor(town.secretary, town.by.at))
    run = take([meeting(), meeting(), meeting(会议类型="支委会"), APRIL | {"议题": "改过的议题"}], town.by)
    assert (run.added, run.unchanged, Activity.objects.count()) == (1, 3, 3)
    assert Activity.objects.get(held_on=date(2018, 4, 16)).topics == ["学习党章"]


def test_a_typed_meeting_is_recognised_by_its_day_and_kinds(town):
    gathering(town, "L05", "L04", starts_at=time(9))
    rows = [meeting(开始时间="9:30"), meeting(会议类型="党课、党员大会"), meeting(开始时间="19:00", 议题="夜校")]
    run = take(rows, town.by)
    assert (run.added, run.unchanged) == (1, 2)
    assert Activity.objects.get(import_id=run.pk).topics == ["夜校"]
    assert run.because.startswith("Row 3: not imported as written: 会议类型.")


def test_three_groups_that_meet_on_one_day_are_three_meetings(town):
    rows = [meeting(会议类型="党小组会", 党小组=f"第{number}党小组") for number in "一二三"]
    take(
        [meeting(会议类型="第二党小组会"), meeting(会议类型="党小组会", 党组织名称="汇金社区/第一支部第三党小组")],
        town.by,
    )
    assert take(rows, town.by).added == 1
    assert sorted(Activity.objects.values_list("title", flat=True)) == sorted(
        f"党小组会（{row['党小组']}）" for row in rows
    )


def test_only_a_second_person_approves_and_an_empty_record_stays_in_doubt(town):
    take([APRIL, meeting(议题="略")], town.by)
    assert approve(town.by, "已与平台核对").count == 0
    with pytest.raises(Refused, match="only with an answer"):
        approve(town.above)
    assert approve(town.above, "已与平台核对").met == 1
    assert list(Duty.objects.met().all()) == [get_duty(town)]
    assert not PointEntry.objects.exclude(person=None).exists()  # An unknown roll earns no member anything.
    assert [*records(), *approvals()] == []


def test_an_import_counts_from_its_own_day_until_the_district_accepts_the_sources(town):
    publish_yearly_scheme()  # It gives a late entry half of the points.
    clerk = town.by.later(AUGUST)
    above = town.above.later(AUGUST)
    run = take([APRIL], clerk, {"entry-days": "source"})  # A street cannot accept them.
    approve(above)
    assert (get_duty(town).fulfilment.recorded_on, sum_points(town)) == (AUGUST.date(), 1)
    assert Notice.objects.filter(kind="entry-days", person=town.district_officer.person).exists()
    assert decide_entry_days(run=run, accepted=True, by=above) == 1
    assert (get_duty(town).fulfilment.recorded_on, sum_points(town)) == (date(2018, 4, 18), 2)
    assert (Activity.objects.get().late, Activity.objects.get().recorded_at) == (False, AUGUST)
    decide_entry_days(run=run, accepted=False, by=above)
    assert (get_duty(town).fulfilment.recorded_on, sum_points(town)) == (AUGUST.date(), 1)
    assert [*records(), *approvals()] == []


def test_a_revised_record_keeps_its_accepted_day_of_entry(town):
    above = town.above.later(AUGUST)
    decide_entry_days(run=take([APRIL], town.by.later(AUGUST)), accepted=True, by=above)
    record = Activity.objects.get()
    send_back_record(submission_id=record.submission_id, because="名称有误", by=above)
    entry = replace(RecordEntry.of(record), title="四月主题党日")
    revised = revise_record(entry=entry, by=actor(town.secretary, AUGUST))
    assert (revised.late, revised.first_entered_on) == (False, date(2018, 4, 18))


def test_the_district_accepts_the_days_with_its_own_import_but_never_one_before_the_meeting(town):
    early = meeting(录入日期="2018-05-10")
    take([APRIL, early], town.above.later(AUGUST), {"entry-days": "source", "duties": "later"})
    assert [record.has_accepted_entry_day for record in Activity.objects.order_by("held_on")] == [True, False]


def test_the_district_issues_the_missing_months_with_the_import(town):
    february = [meeting(召开日期="2018-02-16")]
    assert "will count in the ledger once" in " ".join(offer(february, town.by).notes)
    assert [question["key"] for question in offer(february, town.above).run.open_questions] == ["duties"]
    typed = gathering(town, "L05", held_on=date(2018, 3, 16))
    assert not typed.claims.exists()
    run = take(february, town.above, duties="issue")
    assert Activity.objects.get(import_id=run.pk).claims.get().duty == get_duty(town, "2018-M02")
    assert typed.claims.get().duty == get_duty(town, "2018-M03")
    assert not Duty.objects.filter(occurrence="2018-M01").exists()


def test_a_locked_period_is_asked_about_and_keeps_what_rests_on_an_import(town):
    run = take([APRIL], town.by)
    approve(town.above)
    lock_april(town, town.above.later(AUGUST))
    later = town.by.later(AUGUST.replace(day=21))
    rows = [meeting(会议类型="支委会", 召开日期="2018-04-09"), meeting()]
    assert [(question["key"], question["rows"]) for question in offer(rows, later).run.open_questions] == [
        ("locked", 1)
    ]
    assert take(rows, later, locked="-").added == 1
    with pytest.raises(Refused) as refusal:
        undo_import(run=run, by=town.above)
    assert refusal.value.code == "duties.sealed"


def test_undoing_withdraws_also_approved_records_and_lets_the_file_come_again(town):
    run = take([APRIL], town.by)
    approve(town.above)
    assert Notice.objects.filter(kind="records-imported", person=town.secretary.person).exists()
    with pytest.raises(Refused) as refusal:
        undo_import(run=run, by=town.by)
    assert refusal.value.code == "access.decided-above"
    undo_import(run=run, by=town.above)
    assert (Activity.objects.standing().count(), Duty.objects.met().count(), sum_points(town)) == (0, 0, 0)
    assert not Notice.objects.filter(kind__in=("records-imported", "import-to-review")).exists()
    assert take([APRIL], town.by).added == 1
    assert [*records(), *approvals()] == []


def test_a_record_that_its_branch_has_corrected_stays_unknown_recognised_and_ends_the_undoing(town):
    run = take([APRIL], town.by)
    record = Activity.objects.get()
    send_back_record(submission_id=record.submission_id, because="日期有误", by=town.above)
    entry = replace(RecordEntry.of(record), held_on=date(2018, 4, 17))
    revised = revise_record(entry=entry, by=actor(town.secretary, town.by.at))
    assert (revised.roll, revised.attendances.count(), revised.source) == (RollKind.UNKNOWN, 0, "会议台账.xlsx")
    assert take([APRIL], town.by).added == 0
    with pytest.raises(Refused) as refusal:
        undo_import(run=run, by=town.by)
    assert refusal.value.code == "undo.built-on"
