"""A decision is closed where it stands: a day, one sentence, a file if wanted; and taken back."""

from datetime import date

import pytest

from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.queries import calculate_lights
from taizhang.domain.records.actions.decisions import close_decision, reopen_decision
from taizhang.kernel.errors import Refused
from tests.support.factories.duties import decision_duty, duty
from tests.support.factories.records import DAY, Upload, branch

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def place():
    return branch()


@pytest.fixture
def decided(place):
    return decision_duty(
        place.place, title="联系物业清理楼道杂物", decided_on=date(2018, 5, 2), due_on=date(2018, 5, 10)
    )


def close(place, decided, **how):
    return close_decision(**{"duty": decided, "done_on": DAY, "words": "物业已清理", "by": place.recorder, **how})


def test_a_closed_decision_is_met_and_leaves_the_light(place, decided):
    before = calculate_lights(["/"], DAY)[place.id].unfinished
    closing = close(place, decided, upload=Upload("清理后.txt", "楼道已清空".encode()))
    decided.refresh_from_db()
    assert (decided.fulfilment.held_on, decided.fulfilment.source_id) == (DAY, closing.pk)
    assert closing.evidence.name == "清理后.txt"
    assert calculate_lights(["/"], DAY)[place.id].unfinished == before - 1
    assert close(place, decided) == closing  # sent twice
    reopen_decision(duty=decided, by=place.recorder)
    assert calculate_lights(["/"], DAY)[place.id].unfinished == before


@pytest.mark.parametrize(
    ("how", "code"),
    [
        ({"words": "  "}, "duties.closing-words"),
        ({"words": "长" * 401}, "duties.closing-words"),
        ({"done_on": date(2018, 5, 1)}, "duties.closing-day"),
        ({"done_on": date(2018, 5, 17)}, "duties.closing-day"),
    ],
)
def test_a_closing_without_words_or_on_an_impossible_day_is_refused(place, decided, how, code):
    with pytest.raises(Refused) as refused:
        close(place, decided, **how)
    assert refused.value.code == code


@pytest.mark.parametrize("how", [{"done_on": date(2018, 5, 3)}, {"words": "已另行处理"}])
def test_a_closing_that_is_sent_again_with_another_day_or_other_words_is_refused(place, decided, how):
    close(place, decided)
    with pytest.raises(Refused) as refused:
        close(place, decided, **how)
    assert refused.value.code == "duties.closed-already"


def test_only_an_open_decision_is_closed(place, decided):
    with pytest.raises(Refused, match="Only decisions"):
        close(place, duty(place.place))
    with pytest.raises(Refused, match="not closed"):
        reopen_decision(duty=decided, by=place.recorder)
    waive_duty(duty=decided, because="物业已更换", by=place.reviewer)
    with pytest.raises(Refused, match="waived"):
        close(place, decided)


def test_what_somebody_else_closed_stays_as_he_said(place, decided):
    close(place, decided)
    with pytest.raises(Refused, match="王书记"):
        close(place, decided, words="另有说法")
