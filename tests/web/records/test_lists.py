"""Each condition of the list of records keeps the records that it names, and no others."""

from datetime import date

import pytest

from taizhang.kernel.workflow import State
from taizhang.web.records.lists import find_records
from tests.domain.records.helpers import evening, find_duty, store_false_record, store_record, titles
from tests.web.records.helpers import request_of

pytestmark = pytest.mark.slow
DOUBTS = ["records.no-content"]


def list_shown(client, records, query):
    page = client.get(f"/ledger/?view=records&{query}").text
    return {record.title for record in records if f"/records/{record.pk}/" in page}


def test_records_are_chosen_by_state_words_month_and_decision(signed_in, cast):
    records = [
        store_record(cast.first, "March", held_on=date(2018, 3, 31)),
        store_record(cast.first, "April", State.SUBMITTED, held_on=date(2018, 4, 1)),
        returned := store_record(cast.first, "returned", State.RETURNED, held_on=date(2018, 5, 1)),
        false := store_record(cast.first, "false"),
    ]
    store_false_record(false)
    returned.decisions.create(order=1, text="Mend the lamp")
    secretary = signed_in("secretary")
    for query, expected in (
        ("state=standing", {"March", "April"}),
        ("state=returned", {"returned"}),
        ("q=March", {"March"}),
        ("period=2018-M04", {"April"}),
        ("decided=on", {"returned"}),
    ):
        assert list_shown(secretary, records, query) == expected, query


def test_records_are_chosen_by_what_became_of_their_doubts(signed_in, cast):
    may, april = find_duty(cast.first), find_duty(cast.first, "L05", "2018-M04")
    answered = {"doubts": DOUBTS, "doubt_answer": "已核实"}
    records = [
        store_record(cast.first, "sound"),
        unanswered := store_record(cast.first, "unanswered", doubts=DOUBTS),
        confirmed := store_record(cast.first, "confirmed", **answered),
        declined := store_record(cast.first, "declined", **answered),
        for_april := store_record(cast.first, "for April", **answered),
    ]
    unanswered.claims.create(duty=may, doubted=True)
    confirmed.claims.create(duty=may, doubted=True, confirmed_at=evening(date(2018, 5, 17)))
    declined.claims.create(duty=may, doubted=True, declined=True)
    for_april.claims.create(duty=april, doubted=True)
    secretary = signed_in("secretary")
    assert list_shown(secretary, records, "doubts=approved") == titles(records) - {"sound"}
    assert list_shown(secretary, records, "doubts=unanswered") == {"unanswered"}
    assert list_shown(secretary, records, "unconfirmed=2018-M05") == {"unanswered"}


def test_an_organisation_narrows_the_list_to_itself_and_those_below(cast):
    store_record(cast.first, "first")
    store_record(cast.second, "second")
    store_record(cast.unit_branch, "outside the street")
    store_record(cast.first, "after today", held_on=date(2018, 5, 19))
    request = request_of(cast.district_officer)
    assert titles(find_records(request, cast.first.code)) == {"first"}
    assert titles(find_records(request, cast.street.code)) == {"first", "second"}
    assert titles(find_records(request, cast.unit.code)) == {"outside the street"}
