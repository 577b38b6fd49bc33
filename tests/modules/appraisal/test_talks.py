"""A note can be written only on one's own talk and to its other person, and it is kept for a limited time."""

from datetime import timedelta

import pytest
from django.urls import reverse

from taizhang.core.retention import find_retention_rule
from taizhang.domain.records.models import Activity, Mention
from taizhang.modules.appraisal.actions.talks import seal_note
from taizhang.modules.appraisal.additions import add_to_gathering
from taizhang.modules.appraisal.models import TalkNote
from taizhang.modules.appraisal.retention import delete_old_notes
from taizhang.web.additions import read_lines
from tests.modules.appraisal.appraised_branches import Branches, with_open_sheets
from tests.modules.attempts import attempt, request_of
from tests.support.scenarios.district import MOMENT, actor, browser_of, gathering

pytestmark = pytest.mark.slow


@pytest.fixture
def branches(db, demo_day) -> Branches:
    return with_open_sheets()


def record_talk(branches: Branches, *names: str) -> Activity:
    return gathering(branches.town, "L08", named={"L08": frozenset(branches.people[name] for name in names)})


def test_only_those_who_talked_are_offered_to_write_a_note(branches):
    town = branches.town
    talk = record_talk(branches, "周建华", "王师傅")
    Mention.objects.create(activity=talk, institution="L04", person=town.recorder.person)  # as a lecturer
    offers = [read_lines(add_to_gathering(request_of(user, MOMENT), talk)) for user in (town.secretary, town.recorder)]
    assert [[line.url for line in lines] for lines in offers] == [[reverse("appraisal:new_note", args=[talk.pk])], []]
    values = {"activity": talk, "person_id": town.member.person_id, "text": "听说"}
    assert attempt(seal_note, **values, by=actor(town.recorder)) == "talks.outsider"


def test_the_form_of_a_note_opens_only_for_ones_own_talk_and_offers_only_its_other_person(branches):
    own, of_others = record_talk(branches, "周建华", "王师傅"), record_talk(branches, "李小川", "HJ1党员1")
    member = browser_of(branches.town.member)
    page = member.get(reverse("appraisal:new_note", args=[own.pk])).text
    assert [name for name, key in branches.people.items() if f'value="{key}"' in page] == ["周建华"]
    assert member.get(reverse("appraisal:new_note", args=[of_others.pk])).status_code == 404


def test_only_notes_beyond_their_retention_period_are_deleted(branches):
    talk = record_talk(branches, "周建华", "王师傅")
    oldest_kept = find_retention_rule("talk-notes").before(MOMENT)
    for text, at in (("旧的", oldest_kept - timedelta(seconds=1)), ("新的", oldest_kept)):
        seal_note(activity=talk, person_id=branches.people["王师傅"], text=text, by=branches.secretary(at))
    assert delete_old_notes(MOMENT) == 1
    assert TalkNote.objects.get().written_at == oldest_kept
