"""A list of organisations brings their last elections."""

from datetime import date

import pytest

from taizhang.domain.imports.actions.import_runs import apply_in_transaction
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Organization
from tests.domain.imports.district_lists_helpers import offered, told
from tests.support.factories.orgs import SEED

pytestmark = [pytest.mark.usefixtures("cast"), pytest.mark.slow]
VILLAGE = "中共北关村支部委员会"


def take_in(cell: str, heading: str = "最近一次换届时间") -> tuple[date | None, str]:
    """Import a village; return its last election and what the preview said."""
    seen = offered(["党组织全称", "上级党组织", heading], [VILLAGE, "五里堡街道", cell])
    assert told(seen) == []
    apply_in_transaction(run=seen.run, where=WholeTree(), by=SEED)
    return Organization.objects.get(placements__name=VILLAGE).elected_on, "".join(seen.notes)


def test_a_month_without_a_day_is_named_in_the_preview():
    elected_on, said = take_in("2018年4月", "换届年月")
    assert elected_on == date(2018, 4, 1)
    assert "a month but no day" in said and VILLAGE in said


def test_a_later_list_adds_an_election_and_an_older_one_undoes_none():
    assert take_in("未换届")[0] is None
    assert take_in("2018.04.08", "上次换届日期")[0] == date(2018, 4, 8)
    later = ImportRun.objects.latest("id")
    elected_on, said = take_in("2013.04.08")
    assert elected_on == date(2018, 4, 8)
    assert "a later election than the list" in said

    undo_import(run=later, by=SEED)
    assert Organization.objects.get(placements__name=VILLAGE).elected_on is None
