"""A finding stands on what somebody saw; the organisation hears of it and has time; it can be taken back."""

from datetime import date
from uuid import uuid4

import pytest
from django.db import IntegrityError, transaction

from taizhang.domain.inspections.findings.actions.findings import (
    FindingEntry,
    FindingSource,
    raise_reported_finding,
    raise_visit_findings,
    withdraw_finding,
)
from taizhang.domain.inspections.findings.actions.rectification import submit_rectification
from taizhang.domain.inspections.models import CameToLight, Finding, FindingState, Rectification
from taizhang.domain.notices.models import Notice
from taizhang.domain.reviews.models import Submission
from tests.domain.inspections.supervision import AFTER, LAST, by, handed_in, raised, seen, undertaken
from tests.domain.refusals import refused
from tests.support.factories import duties
from tests.support.factories.inspections import cancellation, observation, visited

pytestmark = pytest.mark.slow


def entry(*observations, due_on: date = LAST, **more) -> FindingEntry:
    return FindingEntry(words="缺表决记录", due_on=due_on, observations=tuple(observations), **more)


def test_a_branch_hears_what_was_found_who_saw_it_and_until_when_there_is_time(cast):
    finding = raised(cast)
    assert (finding.number, finding.state, finding.item) == ("2018-0001", FindingState.TOLD, "A1")
    assert finding.seen_by and finding.rectification.due_on == LAST
    told = Notice.objects.filter(kind="finding-raised", about_id=finding.pk)
    assert {notice.person_id for notice in told} == {cast.secretary.person_id, cast.recorder.person_id}


def test_several_findings_of_a_visit_are_raised_in_one_go_or_none(cast):
    visit = visited(cast.first)
    one, two = seen(visit, "A1", "A2")
    with refused("findings.past"):
        raise_visit_findings(
            visit=visit, entries=[entry(one.pk), entry(two.pk, due_on=date(2018, 5, 30))], by=by(cast.district_officer)
        )
    assert not Finding.objects.exists() and not Rectification.objects.exists() and not Notice.objects.exists()
    made = raise_visit_findings(visit=visit, entries=[entry(one.pk), entry(two.pk)], by=by(cast.district_officer))
    assert [each.number for each in made] == ["2018-0001", "2018-0002"]


def test_a_finding_without_an_observation_is_refused_and_the_database_would_not_keep_it(cast):
    visit = visited(cast.first)
    with refused("findings.nothing-seen"):
        raise_visit_findings(visit=visit, entries=[entry()], by=by(cast.district_officer))
    with refused("findings.nothing-seen"):
        raise_visit_findings(visit=visit, entries=[entry(uuid4())], by=by(cast.district_officer))
    raise_visit_findings(visit=visit, entries=[entry(seen(visit, "A1")[0].pk)], by=by(cast.district_officer))
    with pytest.raises(IntegrityError, match="a_finding_stands_on_what_somebody_saw"), transaction.atomic():
        Finding.objects.update(observations=[])


def test_what_was_met_and_what_two_inspectors_saw_differently_bears_out_no_finding(cast):
    visit = visited(cast.first)
    met = observation(visit, "A1", "met")
    unmet = observation(visit, "A2", "unmet")
    otherwise = observation(visit, "A2", "met")
    for each in (met, unmet):
        with refused("findings.nothing-seen"):
            raise_visit_findings(visit=visit, entries=[entry(each.pk)], by=by(cast.district_officer))
    settled = observation(visit, "A2", "partly", replaces=(unmet.pk, otherwise.pk))
    assert raise_visit_findings(visit=visit, entries=[entry(settled.pk)], by=by(cast.district_officer))


def test_no_finding_tells_of_a_visit_that_is_still_to_come_or_was_cancelled(cast):
    coming = visited(cast.first, date(2018, 6, 12))
    one = entry(seen(coming, "A1")[0].pk)
    with refused("inspections.to-come"):
        raise_visit_findings(visit=coming, entries=[one], by=by(cast.district_officer))
    cancellation(coming)
    with refused("inspections.cancelled"):
        raise_visit_findings(visit=coming, entries=[one], by=by(cast.district_officer, date(2018, 6, 12)))
    assert not Notice.objects.exists()


def test_nobody_is_told_twice_of_the_same_observation_but_sending_twice_is_harmless(cast):
    visit = visited(cast.first)
    one = entry(seen(visit, "A1")[0].pk)
    first = raise_visit_findings(visit=visit, entries=[one], by=by(cast.district_officer))
    assert raise_visit_findings(visit=visit, entries=[one], by=by(cast.district_officer)) == first
    with refused("findings.raised"):
        raise_visit_findings(visit=visit, entries=[entry(*one.observations)], by=by(cast.district_officer))


def told(cast, light: CameToLight = CameToLight.COMPLAINT, **more) -> dict:
    sighting = {
        "organization": cast.first,
        "office": cast.street,
        "came_to_light": light,
        "seen_on": date(2018, 5, 28),
        "seen_by": "赵敏",
        "account": "到支部翻看3至5月的台账，党费收缴后没有公示。",
        **more,
    }
    return {
        "entry": FindingEntry(words="党费未公示", due_on=LAST, institution="L14"),
        "sighting": FindingSource(**sighting),
    }


def test_a_complaint_alone_is_no_finding_somebody_looked_into_it_and_says_what_was_seen(cast):
    duties.pack()
    with refused("cases.empty"):
        raise_reported_finding(**told(cast, account=" "), by=by(cast.street_officer))
    made = raise_reported_finding(**told(cast), by=by(cast.street_officer))
    assert (made.visit, made.institution, made.came_to_light) == (None, "L14", "complaint")


def test_a_branch_may_name_what_it_found_itself_and_the_office_above_deals_with_it(cast):
    duties.pack()
    made = raise_reported_finding(**told(cast, CameToLight.SELF_CHECK), by=by(cast.secretary))
    assert made.office == cast.street
    with refused("inspections.not-below"):  # a street finds nothing at the district
        raise_reported_finding(**told(cast, organization=cast.district), by=by(cast.street_officer))


def test_a_finding_names_an_institution_of_the_pack(cast):
    duties.pack()
    for code, why in (("", "findings.clause"), ("L99", "pack.unknown_institution")):
        values = told(cast) | {"entry": FindingEntry(words="党费未公示", due_on=LAST, institution=code)}
        with refused(why):
            raise_reported_finding(**values, by=by(cast.street_officer))


def test_a_finding_that_was_wrong_is_taken_back_with_what_was_handed_in_and_its_number_stays(cast):
    finding = withdraw_finding(finding=handed_in(cast), because="看错了年份", by=by(cast.district_officer))
    assert finding.state is FindingState.WITHDRAWN
    assert Submission.objects.get().state == "withdrawn"
    assert Notice.objects.filter(kind="finding-withdrawn", person=cast.secretary.person_id).exists()
    with refused("findings.state"):
        withdraw_finding(finding=finding, because="再撤一次", by=by(cast.district_officer))
    again = raise_visit_findings(
        visit=finding.visit, entries=[entry(*finding.observations)], by=by(cast.district_officer)
    )
    assert again[0].number == "2018-0002"


@pytest.mark.parametrize(
    ("make", "state"),
    [(raised, FindingState.TOLD), (undertaken, FindingState.UNDER_WAY), (handed_in, FindingState.HANDED_IN)],
)
def test_states_are_asked_of_the_rows_as_the_page_tells_them(cast, make, state):
    make(cast)
    assert Finding.objects.told().get().state is state
    assert [each for each in FindingState if Finding.objects.in_state(each).exists()] == [state]


def test_a_finding_is_overdue_after_its_last_day_until_it_waits_for_the_office(cast):
    finding = undertaken(cast)
    assert not Finding.objects.overdue(LAST).exists()
    assert Finding.objects.overdue(AFTER).get() == finding
    submit_rectification(finding=finding, words="已补记", by=by(cast.recorder, AFTER))
    assert not Finding.objects.overdue(AFTER).exists()
