"""Letters of transfer and arrivals read the entries, posts and memberships of their own branch and member."""

from datetime import date

import pytest

from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.orgs.models import Post
from taizhang.domain.procedures.transfers.checks import find_letter_doubts, find_transfer_faults
from taizhang.domain.procedures.transfers.dues import find_statements
from taizhang.domain.procedures.transfers.letters import find_letters_of_members, list_letters, propose_number
from taizhang.domain.procedures.transfers.notifications import notify_receivers
from taizhang.domain.procedures.transfers.registers import find_transfer_versions
from taizhang.domain.procedures.transfers.shapes import find_shape
from taizhang.domain.registers.definitions.reader.files import load_definition
from taizhang.domain.registers.models import Register
from taizhang.packs import REGISTERS
from tests.domain.registers.helpers import state
from tests.domain.registers.stored_rows import store_entry, store_register, store_step
from tests.support.factories.orgs import DAY, FOUNDED, SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
APRIL = date(2018, 4, 15)
DEFINITION = load_definition(REGISTERS / "transfers.yaml")
SHAPE = find_shape(DEFINITION)


@pytest.fixture
def transfers(cast) -> Register:
    return store_register(DEFINITION)


def issue(transfers: Register, keeper, number: str, member, **values):
    letter = store_entry(transfers, keeper, number, {"member": str(member.person_id), **values})
    store_step(letter, "letter")
    return letter


def arrive(transfers: Register, keeper, number: str, member, on: date = APRIL, **values):
    values = {"member": str(member.person_id), "origin": "外地支部", **values}
    arrival = store_entry(transfers, keeper, number, values, step="arrived", step_on=on)
    store_step(arrival, "arrived", on)
    return arrival


def test_a_register_of_transfers_counts_only_while_it_is_kept(transfers):
    store_register(DEFINITION, code="old-transfers", ends_on=APRIL)
    assert list(find_transfer_versions(DAY)) == [transfers]


def test_the_next_number_follows_the_branchs_own_last_letter(cast, transfers):
    issue(transfers, cast.first, "2018-07", cast.member)
    issue(transfers, cast.second, "2018-31", cast.other_secretary)
    arrive(transfers, cast.first, "2018-55", cast.recorder)
    without_number = store_entry(transfers, cast.first, "made from the roster")
    without_number.values = {}
    without_number.save()

    assert propose_number(DEFINITION, SHAPE, [cast.first.code], DAY) == "2018-08"


def test_the_other_letters_of_a_member_are_found_in_any_branch(cast, transfers):
    letters = list_letters([state(issue(transfers, cast.first, "first", cast.member))])
    issue(transfers, cast.second, "second", cast.member)
    issue(transfers, cast.first, "of another member", cast.recorder)

    assert {letter.state.entry.name for letter in find_letters_of_members(letters)} == {"first", "second"}


def test_a_letter_is_doubted_if_its_member_is_the_secretary_of_this_branch(cast, transfers):
    def list_doubts(member) -> list[str]:
        letter = issue(transfers, cast.first, member.username, member)
        return [doubt.code for doubt in find_letter_doubts(letter, {}, DAY)]

    Post.objects.filter(organization=cast.first, kind="publicity").update(person=cast.recorder.person)
    assert list_doubts(cast.secretary) == ["registers.secretary-moves"]
    assert list_doubts(cast.recorder) == []
    assert list_doubts(cast.other_secretary) == []


def test_an_arrival_has_the_first_day_of_its_members_membership_in_its_branch(cast, transfers):
    def list_faults(member, on: date) -> list[str]:
        arrival = state(arrive(transfers, cast.first, f"{member.username} {on}", member, on))
        return [fault.code for fault in find_transfer_faults([arrival], SHAPE, {"arrived"}).values()]

    assert list_faults(cast.member, FOUNDED) == []
    assert list_faults(cast.member, APRIL) == ["registers.arrival"]
    assert list_faults(cast.other_secretary, FOUNDED) == ["registers.arrival"]


def test_a_branch_reads_up_to_when_dues_are_paid_from_its_own_arrivals(cast, transfers):
    arrive(transfers, cast.first, "own", cast.member, dues_until="2018-03")
    arrive(transfers, cast.second, "of another branch", cast.other_secretary, dues_until="2018-02")

    statements = find_statements([cast.first.pk])
    assert {key: each.paid_through for key, each in statements.items()} == {cast.member.person_id: date(2018, 3, 1)}


def test_the_receiver_is_asked_once_for_each_letter_whatever_else_it_was_told(cast, transfers):
    first, second = (
        issue(transfers, cast.first, member.username, member, branch=cast.second.code)
        for member in (cast.member, cast.recorder)
    )
    receiver = cast.other_secretary.person
    Notice.objects.create(person=receiver, kind=Kind.ENTRY_RECORDED, about_id=first.pk, at=SEED.at)

    for letter in (first, second, second):
        notify_receivers([letter], list_letters([state(letter)]), SEED)
    asked = Notice.objects.filter(kind=Kind.TO_CONFIRM).values_list("person", "about_id")
    assert sorted(asked) == sorted([(receiver.pk, first.pk), (receiver.pk, second.pk)])
