"""When the calendar of working days changes, open duties that move with it follow; what is met or past stays."""

from datetime import date

import pytest

from taizhang.domain.duties.actions.issue import issue_duties
from taizhang.domain.duties.actions.workdays import undo_workdays
from taizhang.domain.duties.models import Duty
from tests.domain.duties.helpers import BEFORE, FIXED, free, publish_moving
from tests.support.factories import duties

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def theme_days():
    publish_moving()
    places = [duties.stand(f"B{n}") for n in range(3)]
    issue_duties(period=duties.MAY, on=duties.MAY.first, by=duties.actor())
    return [Duty.objects.get(organization=each.organization, institution="L05") for each in places]


def due_days(rows) -> list[date]:
    found = dict(Duty.objects.filter(pk__in=[each.pk for each in rows]).values_list("pk", "due_on"))
    return [found[each.pk] for each in rows]


def test_only_open_duties_of_a_free_day_move_and_come_back_unless_that_day_has_passed(theme_days):
    duties.fulfilment(theme_days[0])
    duties.waiver(theme_days[1])
    others = list(Duty.objects.exclude(institution="L05"))
    before = due_days(others)
    assert free(date(2018, 5, 10))[1] == []
    change, moves = free()
    assert [each.duty for each in moves] == theme_days[2:]
    assert due_days(theme_days) == [FIXED, FIXED, date(2018, 5, 17)]
    assert due_days(others) == before

    undo_workdays(change=change, by=BEFORE)
    assert due_days(theme_days) == [FIXED] * 3

    # On 20 May the 16th is over, and nobody is late for what was not known.
    _undone, moves = undo_workdays(change=free()[0], by=duties.actor(at=duties.MOMENT))
    assert (moves, due_days(theme_days)[2]) == ([], date(2018, 5, 17))
