"""A transfer is confirmed only by a named second party: on its page, in its printout, and for its duty."""

from datetime import date

import pytest

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.actions.endings import undo_ending
from taizhang.domain.orgs.actions.memberships import end_membership, transfer_member
from taizhang.domain.orgs.actions.people import PersonEntry
from taizhang.domain.orgs.models.person import Ending
from taizhang.domain.points.models import PointEntry
from taizhang.domain.procedures.transfers.actions.arrivals import IncomingLetter, register_arrival
from taizhang.domain.procedures.transfers.actions.letters import accept_member, refuse_member
from taizhang.domain.registers.actions.steps.steps import confirm_step, return_step, take_step, undo_step
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import Refused
from tests.domain.registers.offices import acting, standing
from tests.support.factories import duties
from tests.support.factories.orgs import DAY, SEED, person
from tests.support.factories.registers import entry, register
from tests.web.api.programs import program_of
from tests.web.registers.papers_helpers import download
from tests.web.signed import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ISSUED = date(2018, 5, 2)
MOVED = date(2018, 5, 10)
LATER = date(2018, 5, 20)


@pytest.fixture
def member(cast, settings):
    settings.TODAY = DAY
    register("transfers")
    duties.duty(cast.first.placements.get(), "L17")
    return person(cast.first)


def issue(cast, member, account, **values) -> Entry:
    letter = entry(
        register("transfers"), cast.first, ISSUED, name="第7号", member=str(member.pk), to="洛阳某厂党委", **values
    )
    return take_step(entry=letter, step="letter", on=ISSUED, by=acting(account)).entry


def submit_receipt(cast, letter):
    by = acting(cast.secretary)
    return take_step(entry=letter, step="received", on=LATER, words="回执存支部", because="已盖章", by=by)


def leave(cast, member):
    end_membership(person=member, on=MOVED, ground=Ending.MOVED_OUT, by=acting(cast.secretary))


def read_duty(cast) -> tuple[bool, int]:
    """Return whether the branch has met its duty, and how many awards stand for it."""
    duty = Duty.objects.get(organization=cast.first, institution="L17")
    return hasattr(duty, "fulfilment"), PointEntry.objects.active().filter(source_id=duty.pk).count()


def print_entry(cast, transfer) -> str:
    return download(browser_of(cast.district_officer), transfer)


def test_a_departure_on_the_roster_has_no_confirmer_and_meets_no_duty(cast, member):
    letter = issue(cast, member, cast.secretary)
    leave(cast, member)
    assert f"名册登记|2018年5月10日|{cast.secretary.person.name}||" in print_entry(cast, letter)
    assert read_duty(cast) == (False, 0)
    with pytest.raises(Refused, match=r"Only .* can undo"):
        undo_step(step=standing(letter, "received"), because="填错", by=acting(cast.secretary))


def test_a_waiting_receipt_stays_with_the_office_through_a_departure_and_a_return(cast, member):
    office = acting(cast.street_officer)
    letter = issue(cast, member, cast.secretary, received_on=LATER)
    receipt = submit_receipt(cast, letter)
    leave(cast, member)
    assert letter.turns.get().subject_id == receipt.pk
    return_step(step=receipt, because="回执没有盖章", by=office)
    assert (Entry.objects.get().step, read_duty(cast)) == ("letter", (False, 0))

    confirm_step(step=submit_receipt(cast, letter), by=office)
    assert (Entry.objects.get().values["received_on"], read_duty(cast)) == (str(MOVED), (True, 1))
    assert f"{cast.street.placements.get().name}\n{office.name}|" in print_entry(cast, letter)

    undo_ending(person=member, because="填错", by=office)
    assert (Entry.objects.get().step, read_duty(cast)) == ("letter", (False, 0))


def test_a_move_stays_listed_when_its_waiting_receipt_is_refused(cast, member):
    letter = issue(cast, member, cast.secretary, branch=cast.second.code)
    submit_receipt(cast, letter)
    transfer_member(person=member, to=cast.second, on=MOVED, because="迁居", by=SEED)
    assert Entry.objects.get().step == "letter"
    refuse_member(entry=letter, because="本人未来报到", by=acting(cast.other_secretary))
    assert list(Entry.objects.values_list("from_roster", "step")) == [(True, "received"), (False, "refused")]


@pytest.mark.parametrize(("sender", "is_confirmed"), [("secretary", True), ("street_officer", False)])
def test_accepting_ones_own_letter_confirms_nothing(cast, member, sender, is_confirmed):
    office = acting(cast.street_officer)
    letter = issue(cast, member, getattr(cast, sender), branch=cast.second.code)
    accept_member(entry=letter, on=MOVED, by=office)
    page = browser_of(cast.secretary).get(f"/registers/entries/{letter.pk}/").text
    assert read_duty(cast) == (is_confirmed, int(is_confirmed))
    assert (f"{office.name}已接收该党员" in page) == is_confirmed
    assert ["无他人审核记录" not in text for text in (page, print_entry(cast, letter))] == [is_confirmed] * 2


def test_each_listed_transfer_satisfies_the_schema_and_a_parameter_selects_the_letters(cast, member):
    transfers = register("transfers")
    letter = issue(cast, person(cast.first), cast.secretary)
    transfer_member(person=person(cast.first), to=cast.second, on=MOVED, because="迁居", by=SEED)
    leave(cast, member)
    newcomer = PersonEntry("韩雪松", cast.first, starts_on=MOVED)
    arrival = register_arrival(register=transfers, letter=IncomingLetter("第9号", "某厂党委"), person=newcomer, by=SEED)
    program = program_of(cast.district_officer)

    def list_items(query: str = "") -> list[dict]:
        return program.get(f"registers/transfers/entries{query}").json()["items"]

    schema = program.get("registers/transfers").json()["values_schema"]
    for item in list_items():
        assert {*schema["required"]} <= item["values"].keys() <= schema["properties"].keys()
    assert [item["id"] for item in list_items("?transfer=letter")] == [str(letter.pk)]
    assert [item["id"] for item in list_items("?transfer=arrival")] == [str(arrival.pk)]
    assert [item["values"]["name"] for item in list_items("?transfer=roster")] == ["名册登记"] * 2
