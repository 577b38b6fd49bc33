"""A list of organisations brings their last elections."""

from datetime import date

import pytest

from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization
from tests.domain.orgs.imports.district_lists_helpers import offered, told
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]
VILLAGE = "中共北关村支部委员会"


def take_in(cell: str, heading: str = "最近一次换届时间") -> tuple[date | None, str]:
    """Import a village; return its last election and what the preview said."""
    seen = offered(["党组织全称", "上级党组织", heading], [VILLAGE, "五里堡街道", cell])
    assert told(seen) == []
    apply_in_transaction(run=seen.run, where=WholeTree(), by=SEED)
    return Organization.objects.get(placements__name=VILLAGE).elected_on, "".join(seen.notes)


@pytest.mark.parametrize("heading", ["最近一次换届时间", "上次换届日期", "换届年月"])
def test_the_last_election_is_read_under_its_usual_headings(heading):
    assert take_in("2018.04.08", heading)[0] == date(2018, 4, 8)


def test_a_month_without_a_day_is_named_in_the_preview():
    elected_on, said = take_in("2018年4月")
    assert elected_on == date(2018, 4, 1)
    assert "a month but no day" in said and VILLAGE in said


def test_a_later_list_adds_an_election_and_an_older_one_undoes_none():
    assert take_in("未换届")[0] is None
    assert take_in("2018.04.08")[0] == date(2018, 4, 8)
    elected_on, said = take_in("2013.04.08")
    assert elected_on == date(2018, 4, 8)
    assert "a later election than the list" in said


def test_undoing_an_import_restores_the_earlier_election():
    take_in("2013.04.08")
    take_in("2018.04.08")
    undo_import(run=ImportRun.objects.latest("id"), by=SEED)
    assert Organization.objects.get(placements__name=VILLAGE).elected_on == date(2013, 4, 8)
