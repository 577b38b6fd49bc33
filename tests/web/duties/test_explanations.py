"""What can no longer be met is said in one sentence; the office above waives it, takes note or asks for it still."""

from datetime import date, timedelta

import pytest

from taizhang.core.actions import last_entry_number
from taizhang.domain.duties.actions.waived_explanations import reopen_stored_explanations
from taizhang.domain.duties.actions.waivers import (
    answer_explanations,
    explain_duties,
    find_explained_together,
    waive_duty,
    withdraw_explanation,
    withdraw_waiver,
)
from taizhang.domain.duties.models import Duty
from taizhang.domain.duties.queries import calculate_lights
from taizhang.domain.notices.models import Notice
from taizhang.kernel.errors import Refused
from tests.support.dependants import without_dependant
from tests.support.scenarios.district import actor, browser_of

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


def test_an_explanation_makes_the_waiting_the_offices_until_it_answers(cast, late):
    def count_unfinished(organization, on: date = DAY) -> int:
        return calculate_lights(["/"], on)[organization.pk].unfinished

    owed, other = late
    secretary, officer = actor(cast.secretary), actor(cast.street_officer)
    with pytest.raises(Refused, match="no explanations waiting"):
        answer_explanations(duties=[owed.pk], words="好", by=officer)
    with pytest.raises(Refused, match="one sentence"):
        explain_duties(duty=owed, words=" ", by=secretary)

    # Said twice, it reaches the office above once, whose light counts it after a week.
    later = DAY + timedelta(days=8)
    branch, office = count_unfinished(cast.first), count_unfinished(cast.street, later)
    said = explain_duties(duty=owed, also=[other.pk], words=WORDS, by=secretary)
    assert explain_duties(duty=owed, also=[other.pk], words=WORDS, by=secretary) == said
    with pytest.raises(Refused, match="already explained this"):
        explain_duties(duty=owed, words="另有原因", by=secretary)
    assert [told(each).count("explained") for each in (cast.street_officer, cast.district_officer)] == [1, 0]
    assert count_unfinished(cast.first) == branch - 2
    assert [count_unfinished(cast.street, day) for day in (later - timedelta(days=1), later)] == [office, office + 1]

    # An answer that still asks for the duties gives them back to the branch.
    assert answer_explanations(duties=find_explained_together(other), words="六月一并补开", by=officer) == 2
    assert told(cast.secretary).count("explanation-answered") == 1
    assert (count_unfinished(cast.first), count_unfinished(cast.street, later)) == (branch, office)

    # What the office takes note of stays undone and lights nothing.
    explain_duties(duty=owed, words="六月也不行", by=secretary)
    answer_explanations(duties=[owed.pk], words="知道了", noted=True, by=officer)
    assert count_unfinished(cast.first) == branch - 1
    assert Duty.objects.unfinished(DAY).filter(pk=owed.pk).exists()

    waive_duty(duty=other, because="情况属实", by=officer)
    with pytest.raises(Refused, match="waived"):
        explain_duties(duty=other, words=WORDS, by=secretary)


def test_what_there_is_still_time_for_is_not_explained_away(cast):
    owed = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    with pytest.raises(Refused, match="can still complete it"):
        explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))


def test_what_was_said_is_taken_back_with_what_was_told(cast, late):
    branch = calculate_lights(["/"], DAY)[cast.first.pk]
    explain_duties(duty=late[0], also=[late[1].pk], words=WORDS, by=actor(cast.secretary))
    theirs = Duty.objects.filter(organization=cast.second, institution="L05", occurrence="2018-M04").get()
    explain_duties(duty=theirs, words=WORDS, by=actor(cast.other_secretary))
    assert withdraw_explanation(duties=find_explained_together(late[1]), by=actor(cast.secretary)) == 2
    assert calculate_lights(["/"], DAY)[cast.first.pk] == branch
    assert told(cast.street_officer).count("explained") == 1
    assert list(find_explained_together(theirs)) == [theirs.pk]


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


def test_an_explanation_waits_again_when_the_waiver_that_answered_it_is_withdrawn(cast, owed):
    office = actor(cast.district_officer)
    explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))
    waive_duty(duty=owed, because="情况属实", by=office)
    withdraw_waiver(duty=owed, because="点错了", by=office)
    assert find_explained_together(owed) == [owed.pk]

    waive_duty(duty=owed, because="情况属实", by=office)
    with without_dependant("duties.explanation-waived"):
        withdraw_waiver(duty=owed, because="点错了", by=office)
    assert find_explained_together(owed) == []
    reopen_stored_explanations(by=office)
    assert find_explained_together(owed) == [owed.pk]


def test_a_waiver_from_an_old_page_is_refused_once_a_colleague_has_answered(cast, owed):
    explain_duties(duty=owed, words=WORDS, by=actor(cast.secretary))
    form = {"words": "情况属实", "verdict": "waived", "seen_until": last_entry_number()}
    answer_explanations(duties=[owed.pk], words="六月一并补开", by=actor(cast.district_officer))
    page = browser_of(cast.street_officer).post(f"/duties/{owed.pk}/explanation/answer/", form, follow=True).text
    assert f"{cast.district_officer.person.name}于" in page and "情况属实" in page


@pytest.mark.parametrize(("verdict", "shown"), [("waived", "已免办"), ("noted", "未开展，五里堡街道已知悉")])
def test_the_office_waives_or_takes_note_of_all_at_once(signed_in, late, verdict, shown):
    address = f"/duties/{late[0].pk}/explanation/"
    signed_in("secretary").post(address, {"words": WORDS, "also": [late[1].pk]})
    signed_in("street_officer").post(f"{address}answer/", {"words": "情况属实", "verdict": verdict})
    for duty in late:
        page = signed_in("secretary").get(f"/duties/{duty.pk}/").content.decode()
        assert shown in page
        assert "情况属实" in page
