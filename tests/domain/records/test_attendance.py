"""What a record says of people follows what was held: a talk is of two, dues have no room, openness has nobody."""

from datetime import date
from decimal import Decimal

import pytest

from taizhang.domain.duties.packfile.pack import build_pack
from taizhang.domain.orgs.actions.memberships import exempt_person
from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.points.models import PointEntry
from taizhang.domain.records.actions.records import revise_record
from taizhang.domain.records.attendance import RecordRequirements, Rosters
from taizhang.domain.records.dues import Dues
from taizhang.domain.records.plan import preview_entry
from taizhang.kernel.errors import Refused
from tests.support.factories import orgs, records
from tests.support.factories.duties import pack_file

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_a_talk_counts_for_the_two_who_talked():
    branch = records.branch(9)
    secretary = branch.members[0].pk
    member = branch.members[4].pk
    talk = branch.submit("L08", named={"L08": frozenset({secretary, member})})
    assert (talk.expected, talk.present, talk.attended) == (2, 2, 2)
    assert set(talk.attendances.values_list("person_id", flat=True)) == {secretary, member}
    assert set(talk.mentions.values_list("person_id", flat=True)) == {secretary, member}


@pytest.mark.parametrize("people", [0, 1])
def test_nobody_talks_alone(people):
    branch = records.branch(9)
    alone = frozenset(each.pk for each in branch.members[:people])
    with pytest.raises(Refused) as refused:
        branch.submit("L08", named={"L08": alone})
    assert refused.value.code == ("records.talk" if people else "records.nobody")


def test_the_other_one_of_a_talk_may_be_no_member():
    branch = records.branch(9)
    talk = branch.submit("L08", named={"L08": frozenset({branch.members[0].pk})}, guest_names=("入党申请人张明",))
    assert (talk.expected, talk.present) == (1, 1)


def test_a_program_that_knows_only_the_roll_is_understood():
    branch = records.branch(9)
    two = {each.pk for each in branch.members[:2]}
    others = {each.pk: ("absent", "") for each in branch.members[2:]}
    for told in ({"came": frozenset(two)}, {"absences": others}):
        talk = branch.submit("L08", **told)
        assert set(talk.mentions.values_list("person_id", flat=True)) == two
        assert talk.present == 2
    silent = branch.submit("L08")
    assert (silent.expected, silent.present) == (0, 0)


def test_dues_keep_both_sums_and_who_has_not_paid():
    branch = records.branch(9)
    late = branch.members[3].pk
    sums = Dues(Decimal("370"), Decimal("350.50"))
    dues = branch.submit("L14", named={"L14": frozenset({late})}, dues=sums)
    assert (dues.dues_owed, dues.dues_paid) == sums
    assert dues.mentions.get().person_id == late
    assert not dues.attendances.exists()  # nobody met
    assert "records.dues" in {each.code for each in preview_entry(branch.entry("L14"), branch.recorder).doubts}


def test_a_theme_day_with_dues_and_birthdays_has_its_roll_and_the_lists():
    branch = records.branch(9)
    away, born, late = (each.pk for each in branch.members[1:4])
    named = {"L11": frozenset({born}), "L14": frozenset({late}), "L05": frozenset({away})}
    held = branch.submit("L05", "L11", "L14", absences={away: ("leave", "病假")}, named=named)
    assert (held.expected, held.present) == (9, 8)
    assert set(held.mentions.values_list("institution", "person_id")) == {("L11", born), ("L14", late)}


def test_openness_names_nobody_and_leaves_a_committee_its_roll():
    branch = records.branch(9)
    alone = branch.submit("L16", named={})
    assert (alone.expected, alone.attended) == (0, 0)
    assert branch.submit("L02", "L16", held_on=date(2018, 5, 2)).expected == 3


def test_whoever_volunteered_gets_the_points_and_nobody_else():
    branch = records.branch(9)
    volunteers = {each.pk for each in branch.members[:3]}
    branch.approved("L19", named={"L19": frozenset(volunteers)})
    assert set(PointEntry.objects.exclude(person=None).values_list("person_id", flat=True)) == volunteers


def test_a_revision_changes_who_is_named():
    branch = records.branch(9)
    first, second, third = (each.pk for each in branch.members[:3])
    talk = branch.submit("L08", named={"L08": frozenset({first, second})})
    entry = branch.entry("L08", id=talk.pk, named={"L08": frozenset({first, third})})
    revised = revise_record(entry=entry, by=branch.recorder)
    assert set(revised.mentions.values_list("person_id", flat=True)) == {first, third}


def test_a_pack_says_what_is_asked_and_one_that_does_not_is_understood():
    pack = pack_file()
    asks = {rule.code: rule.asks for rule in pack.institutions}
    assert (asks["L05"], asks["L08"], asks["L11"], asks["L14"]) == ("roll", "talk", "birthdays", "dues")
    assert (asks["L16"], asks["L17"], asks["L19"]) == ("nothing", "nothing", "people")
    content = dict(pack.content)
    content["institutions"] = [
        {**dict(rule), **({"asks": "nothing"} if rule["code"] == "L14" else {})} for rule in content["institutions"]
    ]
    assert RecordRequirements.of(build_pack(content), ["L14"]) == RecordRequirements(roll=False, named={})
    assert RecordRequirements.of(None, ["L14"]).roll


def test_somebody_of_another_branch_cannot_be_named():
    branch = records.branch(9)
    stranger = Person.objects.create(name="外支部党员", sort_key="x", search="x")
    with pytest.raises(Refused) as refused:
        branch.submit("L08", named={"L08": frozenset({branch.members[0].pk, stranger.pk})})
    assert refused.value.code == "records.stranger"


def test_rolls_that_are_loaded_for_many_days_are_those_of_each_day():
    branch = orgs.branch()
    days = [date(2018, 5, day) for day in range(1, 13)]
    leaver, exempt, floating, lost = (orgs.person(branch) for _number in range(4))
    orgs.person(branch, starts_on=days[1])
    Membership.objects.filter(person=leaver).update(ends_on=days[2])
    exempt_person(person=exempt, ground=Ground.ABROAD, starts_on=days[4], ends_on=days[5], by=orgs.SEED)
    Person.objects.filter(pk=floating.pk).update(floating_since=days[8])
    Person.objects.filter(pk=lost.pk).update(lost_contact_on=days[10])
    rosters = Rosters.load([branch.pk], days[0], days[-1])
    rolls = [rosters.roll(branch.pk, day, committee=False) for day in days]
    assert [roll.expected for roll in rolls] == [4, 5, 5, 4, 3, 3, 4, 4, 3, 3, 2, 2]
