"""What can no longer be met is said in one sentence; the office above waives it, takes note or asks for it still."""

from datetime import date, timedelta

import pytest

from taizhang.domain.duties.actions.waivers import (
    answer_explanations,
    explain_duties,
    find_explained_together,
    waive_duty,
    withdraw_explanation,
)
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_light, calculate_lights, find_current_duties
from taizhang.domain.notices.models import Notice
from taizhang.kernel.errors import Refused
from taizhang.kernel.measures import Measure
from taizhang.kernel.periods import Period
from tests.domain.duties.counting import completion
from tests.support.scenarios.district import actor

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
WORDS = "一月支委都在外地，会没有开成"
DAY = date(2018, 5, 17)


@pytest.fixture
def late(cast) -> list[Duty]:
    """Two duties of a branch for which there is no time left."""
    found = Duty.objects.filter(organization=cast.first, institution__in=("L05", "L14"), occurrence="2018-M05")
    found.update(due_on="2018-05-02", grace_until="2018-05-02")
    return list(found.order_by("institution"))


@pytest.fixture
def owed(late) -> Duty:
    return late[0]


def told(account) -> list[str]:
    return list(Notice.objects.filter(person=account.person_id).values_list("kind", flat=True))


def test_the_office_above_is_told_once_and_its_answer_reaches_the_branch(cast, late):
    owed, other = late
    said = explain_duties(duty=owed, also=[other.pk], words=WORDS, by=actor(cast.secretary))
    assert explain_duties(duty=owed, also=[other.pk], words=WORDS, by=actor(cast.secretary)) == said
    assert told(cast.street_officer).count("explained") == 1
    assert "explained" not in told(cast.district_officer)
    assert (
        answer_explanations(duties=find_explained_together(other), words="六月一并补开", by=actor(cast.street_officer))
        == 2
    )
    assert told(cast.secretary).count("explanation-answered") == 1
    assert Notice.objects.filter(values__because="仍需完成。六月一并补开").exists()
    assert explain_duties(duty=owed, words="六月也不行", by=actor(cast.secretary)) != said


def test_what_is_answered_or_waived_or_said_otherwise_is_refused(cast, owed):
    with pytest.raises(Refused, match="no explanations waiting"):
        answer_explanations(duties=[owed.pk], words="好", by=actor(cast.street_officer))
    with pytest.raises(Refused, match="one sentence"):
        explain_duties(duty=owed, words=" ", by=actor(cast.secretary))
    explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))
    with pytest.raises(Refused, match="already explained this"):
        explain_duties(duty=owed, words="另有原因", by=actor(cast.secretary))
    waive_duty(duty=owed, because="情况属实", by=actor(cast.street_officer))
    with pytest.raises(Refused, match="waived"):
        explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))


def test_what_there_is_still_time_for_is_not_explained_away(cast):
    owed = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    with pytest.raises(Refused, match="can still complete it"):
        explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))


def test_until_the_office_answers_the_waiting_is_the_offices(cast, late):
    def unfinished(organization, on: date) -> int:
        line = calculate_lights(["/"], on)[organization.pk]
        assert organization != cast.first or line == calculate_light(find_current_duties(organization.pk, on), on)
        return line.unfinished

    later = DAY + timedelta(days=8)
    branch = unfinished(cast.first, DAY)
    office = unfinished(cast.street, later)
    explain_duties(duty=late[0], also=[late[1].pk], words=WORDS, by=actor(cast.secretary))
    assert unfinished(cast.first, DAY) == branch - 2
    assert unfinished(cast.street, later - timedelta(days=1)) == office
    assert unfinished(cast.street, later) == office + 1  # one answer is wanted
    answer_explanations(duties=find_explained_together(late[0]), words="仍请补开", by=actor(cast.street_officer))
    assert unfinished(cast.first, DAY) == branch
    assert unfinished(cast.street, later) == office


def test_what_the_office_takes_note_of_stays_undone_and_lights_nothing(cast, owed):
    path = cast.first.placements.get().path
    may = Period.parse("2018-M05")

    def rate() -> Measure:
        return completion(path, may, on=DAY, by="institution")["L05"]

    branch = calculate_lights(["/"], DAY)[cast.first.pk].unfinished
    before = rate()
    explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))
    answer_explanations(duties=[owed.pk], words="知道了，下月按时开", noted=True, by=actor(cast.street_officer))
    assert calculate_lights(["/"], DAY)[cast.first.pk].unfinished == branch - 1
    assert rate() == before == Measure(0, 1)


def test_what_was_said_is_taken_back_with_what_was_told(cast, late):
    branch = calculate_lights(["/"], DAY)[cast.first.pk]
    explain_duties(duty=late[0], also=[late[1].pk], words=WORDS, by=actor(cast.secretary))
    assert withdraw_explanation(duties=find_explained_together(late[1]), by=actor(cast.secretary)) == 2
    assert calculate_lights(["/"], DAY)[cast.first.pk] == branch
    assert "explained" not in told(cast.street_officer)


def test_the_home_page_counts_as_many_explanations_as_its_list_has_rows(signed_in, late):
    signed_in("secretary").post(f"/duties/{late[0].pk}/explanation/", {"words": WORDS, "also": [late[1].pk]})
    office = signed_in("street_officer")
    assert "1条情况说明待您答复" in office.get("/").text
    assert "共2条" in office.get("/ledger/?view=duties&state=explained&period=2018").text


def test_both_say_it_on_the_page_of_the_duty(signed_in, late):
    branch = signed_in("secretary")
    office = signed_in("street_officer")
    address = f"/duties/{late[0].pk}/"
    page = branch.get(address).content.decode()
    assert f'action="{address}explanation/"' in page
    assert f'value="{late[1].pk}"' in page
    branch.post(f"{address}explanation/", {"words": WORDS, "also": [late[1].pk]})
    page = office.get(f"/duties/{late[1].pk}/").content.decode()
    assert WORDS in page
    assert f'action="/duties/{late[1].pk}/explanation/answer/"' in page
    office.post(f"{address}explanation/answer/", {"words": "六月一并补开", "verdict": "owed"})
    assert "六月一并补开" in branch.get(address).content.decode()


@pytest.mark.parametrize(("verdict", "shown"), [("waived", "已免办"), ("noted", "未开展，五里堡街道已知悉")])
def test_the_office_waives_or_takes_note_of_all_at_once(signed_in, late, verdict, shown):
    address = f"/duties/{late[0].pk}/explanation/"
    signed_in("secretary").post(address, {"words": WORDS, "also": [late[1].pk]})
    signed_in("street_officer").post(f"{address}answer/", {"words": "情况属实", "verdict": verdict})
    for duty in late:
        page = signed_in("secretary").get(f"/duties/{duty.pk}/").content.decode()
        assert shown in page
        assert "情况属实" in page
