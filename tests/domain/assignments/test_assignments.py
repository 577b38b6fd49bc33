"""An office gives work by hand, within the rules against burden, and follows it to its end."""

from datetime import date

import pytest
from django.core.files.base import ContentFile

from taizhang.core.row_comparison import compare_rows
from taizhang.domain.assignments.actions.answers import answer_assignment, return_answer, withdraw_answer
from taizhang.domain.assignments.actions.assignments import add_recipients, extend_assignment, withdraw_assignment
from taizhang.domain.assignments.models import Assignment, Origin
from taizhang.domain.burden.meter import measure_issued, measure_month, measure_trend
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.models import Duty
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization
from taizhang.kernel.periods import Period
from taizhang.modules.committees.actions import withdraw_resolution
from tests.modules.attempts import ACCEPTED, attempt
from tests.support.factories import burden, committees, duties
from tests.support.factories.assignments import DUE, assignment, duty_of, migrate_again, read_assignments
from tests.support.factories.orgs import DAY, SEED
from tests.support.scenarios.district import district

pytestmark = pytest.mark.slow
MAY = Period.parse("2018-M05")
LATER = date(2018, 6, 20)


@pytest.fixture
def cast(db):
    return district()


def file(name: str = "案例.txt", text: str = "楼院服务队") -> ContentFile:
    return ContentFile(text.encode(), name)


def read_outcomes(given: Assignment) -> dict:
    rows = Duty.objects.filter(source_id=given.pk).with_progress(DAY)
    return dict(rows.values_list("organization__code", "stood"))


def list_notices(account) -> list[str]:
    return list(Notice.objects.filter(person=account.person, kind__startswith="assign").values_list("kind", flat=True))


def test_each_organisation_gets_one_duty_and_one_notice_however_often_the_form_is_sent(cast):
    given = assignment(cast.street, cast.first, cast.second)
    assert assignment(cast.street, cast.first, cast.second, id=given.pk) == given
    assert attempt(assignment, cast.street, cast.first, id=given.pk, text="另一件事") == "assignments.sent"
    assert read_outcomes(given) == {"HJ1": "", "HJ2": ""}
    assert list_notices(cast.secretary) == ["assigned"]
    assert list(compare_rows()) == []


def test_what_is_no_assignment_is_refused(cast):
    cases = [
        ({"text": " "}, "assignments.text"),
        ({"text": "办" * 601}, "assignments.text"),
        ({"due_on": date(2018, 5, 30)}, "assignments.due"),
        ({"due_on": date(2019, 6, 2)}, "assignments.due"),
        ({"due_on": DAY}, ACCEPTED),
        ({"text": "请将贯彻落实情况报送党建办"}, "notices.demand-report"),
        ({"text": "请上传活动照片"}, "notices.demand-pictures"),
        ({"text": "请填写党员情况统计表"}, "assignments.form"),
        ({"text": "每周五报送进度"}, "assignments.form"),
        ({"wants_file": True, "upload": file("名单.csv", "姓名,年龄")}, "assignments.form"),
        ({"upload": file("名单.csv", "姓名,年龄")}, ACCEPTED),
    ]
    assert [attempt(assignment, cast.street, cast.first, **more) for more, _code in cases] == [c for _m, c in cases]
    for outsider in (cast.street, cast.district, cast.unit_branch):
        assert attempt(assignment, cast.street, cast.first, outsider) == "assignments.recipients"


def test_it_counts_on_the_meter_until_the_organisation_is_released(cast):
    given = assignment(cast.street, cast.first, cast.second, wants_file=True, upload=file())
    waive_duty(duty=duty_of(given, cast.second), because="整体外出", by=SEED)
    assert {key: told.minutes for key, told in measure_month(MAY).items()} == {cast.first.pk: 13}
    assert measure_month(MAY, [cast.second.pk]) == {}
    assert measure_trend(cast.first.pk, MAY)[MAY] == measure_issued(MAY, DAY)[cast.street.pk].seconds == 13 * 60


def test_only_the_district_exceeds_the_cap_and_only_with_a_document(cast):
    burden.effort(cast.first, on=DAY, seconds=8 * 60)
    for _time in range(2):
        assignment(cast.street, cast.first, wants_file=True)
    cases = [(cast.street, ""), (cast.street, "街道文件"), (cast.district, ""), (cast.district, "市委通知")]
    outcomes = [attempt(assignment, office, cast.first, basis=basis) for office, basis in cases]
    assert outcomes == ["burden.over-cap"] * 3 + [ACCEPTED]
    other = assignment(cast.street, cast.second)
    assert attempt(add_recipients, assignment=other, organization_ids=[cast.first.pk], by=SEED) == "burden.over-cap"


def test_a_form_that_is_sent_again_with_another_attachment_is_refused(cast):
    plain = assignment(cast.street, cast.first)
    given = assignment(cast.street, cast.second, upload=file())
    assert assignment(cast.street, cast.second, id=given.pk, upload=file()) == given
    assert attempt(assignment, cast.street, cast.second, id=given.pk, upload=file(text="修改稿")) == "assignments.sent"
    assert attempt(assignment, cast.street, cast.first, id=plain.pk, upload=file()) == "assignments.sent"


def test_a_wanted_file_is_needed_and_another_one_is_never_dropped_silently(cast):
    duty = duty_of(assignment(cast.street, cast.first, wants_file=True), cast.first)
    uploads = (None, file(), file(), file(text="修改稿"))
    assert attempt(answer_assignment, duty=duty, upload=uploads[0], by=SEED) == "assignments.file"
    assert answer_assignment(duty=duty, upload=uploads[1], by=SEED) == answer_assignment(
        duty=duty, upload=uploads[2], by=SEED
    )
    assert attempt(answer_assignment, duty=duty, upload=uploads[3], by=SEED) == "duties.closed-already"


def test_an_answer_that_is_sent_back_is_owed_by_the_extended_day(cast):
    given = assignment(cast.street, cast.first, cast.second)
    answer_assignment(duty=duty_of(given, cast.first), by=SEED)
    assert attempt(extend_assignment, assignment=given, due_on=date(2018, 6, 9), by=SEED) == "assignments.due"
    extend_assignment(assignment=given, due_on=LATER, by=SEED)
    assert [duty_of(given, branch).due_on for branch in (cast.first, cast.second)] == [DUE, LATER]
    return_answer(duty=duty_of(given, cast.first), because="还有两户未走访", by=SEED)
    duty = duty_of(given, cast.first)
    assert (duty.due_on, duty.recipient.returned_because) == (LATER, "还有两户未走访")
    assert list_notices(cast.secretary) == ["assignment-returned"]
    answer_assignment(duty=duty, by=SEED)
    assert duty_of(given, cast.first).recipient.returned_because == ""


def test_a_deadline_in_a_locked_period_is_not_moved(cast):
    given = assignment(
        cast.district, cast.first, due_on=date(2018, 3, 30), by=SEED.later(SEED.at.replace(month=2, day=1))
    )
    duties.seal(cast.district.placements.get())
    assert attempt(extend_assignment, assignment=given, due_on=LATER, by=SEED) == "periods.locked"


def test_organisations_are_added_once_and_a_released_one_gets_its_duty_back(cast):
    given = assignment(cast.street, cast.first, cast.second)
    waive_duty(duty=duty_of(given, cast.second), because="点错了", by=SEED)
    for _time in range(2):
        add_recipients(assignment=given, organization_ids=[cast.first.pk, cast.second.pk, cast.joint.pk], by=SEED)
    assert read_outcomes(given) == {"HJ1": "", "HJ2": "", "DXL": ""}
    decided = committees.resolution(committees.held(cast.street)).duty.recipient.assignment
    assert attempt(add_recipients, assignment=decided, organization_ids=[cast.first.pk], by=SEED) == "assignments.named"


def test_a_withdrawal_leaves_what_is_done_and_ends_all_changes(cast):
    given = assignment(cast.street, cast.first, cast.second)
    answer_assignment(duty=duty_of(given, cast.first), by=SEED)
    withdraw_assignment(assignment=given, because="活动取消", by=SEED)
    assert read_outcomes(given) == {"HJ1": "done", "HJ2": "waived"}
    assert list_notices(cast.other_secretary) == ["assignment-withdrawn"]
    assert attempt(withdraw_answer, duty=duty_of(given, cast.first), by=SEED) == "assignments.withdrawn"
    assert attempt(extend_assignment, assignment=given, due_on=LATER, by=SEED) == "assignments.withdrawn"


def test_an_organisation_that_ends_or_leaves_is_released_until_it_comes_back(cast):
    given = assignment(cast.street, cast.first, cast.second, cast.joint)
    dated = {"on": DAY, "because": "调整设置", "by": SEED}
    merge_organizations(organization=cast.second, into=cast.first, **dated)
    move_organization(organization=cast.joint, under=cast.unit, **dated)
    assert read_outcomes(given) == {"HJ1": "", "HJ2": "waived", "DXL": "waived"}
    move_organization(organization=cast.joint, under=cast.street, **dated)
    assert read_outcomes(given)["DXL"] == ""


def test_stored_decisions_of_meetings_become_the_assignments_that_are_given_today(cast):
    meeting = committees.held(cast.street)
    committees.resolution(meeting, organization=cast.first, owner="王主任")
    withdraw_resolution(resolution=committees.resolution(meeting), because="并入别的事项", by=SEED)
    given = read_assignments()
    assert [row["origin"] for row in given] == [Origin.RESOLUTION] * 2
    assert migrate_again() == given
