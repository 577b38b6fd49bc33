"""A file is taken in as a whole: refused before anything is written, named with its row, and undone again."""

from datetime import date

import pytest
from django.core import serializers

from taizhang.domain.duties.models import Duty, Fulfilment, Waiver
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.kernel.errors import Refused
from tests.domain.registers.imports.offering import WELLS, entries, offer, take_in, workbook
from tests.support.factories.duties import duty
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register, step_taken

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LIMITED = WELLS.replace("tested: {label: {zh: 试水}}", "tested: {label: {zh: 试水}, within: {after: begun, days: 99}}")
CHECKED = f"{LIMITED}checks:\n  loan: {{label: {{zh: 借款不超过造价}}, refuse_if: loan > cost}}\n"
HEADS = ["机井名称", "造价（元）", "借款（元）", "开工日期", "试水日期", "4月抽水量"]
MAY = [
    ["东井", 100, 50, date(2018, 3, 5), None, 3],
    ["西井", 200, 50, date(2018, 3, 9), None, 4],
    ["南井", 300, 9, None, None, 5],
]


@pytest.fixture(autouse=True)
def wells(cast):
    return register(text=CHECKED)


def test_a_rule_of_the_register_that_a_row_breaks_is_named_with_the_row(cast):
    run = offer(workbook(HEADS, *MAY[:2], ["北井", 5, 6]), cast.street)
    assert [each["row"] for each in run.refused] == [4]
    assert entries() == {}

    # So are days that are out of order or lie ahead.
    rows = [["西井", 1, 0, date(2018, 3, 9), date(2018, 3, 2)], ["南井", 1, 0, date(2018, 6, 9)]]
    run = offer(workbook(HEADS[:5], *rows), cast.street)
    assert [(each["row"], each["column"]) for each in run.refused] == [(2, "试水日期"), (3, "开工日期")]


def stored() -> dict[str, str]:
    """Everything that an import touches, as it is stored."""
    models = (Entry, StepTaken, LogRow, Duty, Waiver, Fulfilment)
    return {model.__name__: serializers.serialize("json", model.objects.order_by("pk")) for model in models}


def test_an_import_with_steps_months_and_missing_rows_can_be_undone_until_a_step_rests_on_it(cast):
    first = take_in(workbook(HEADS, *MAY), cast.street)
    before = stored()
    assert owed() == 2
    june = [
        ["东井", 120, None, date(2018, 3, 5), date(2018, 3, 20), 4],
        ["西井", 200, 50, date(2018, 3, 9), None, 4],
        ["新井", 1, None, None, date(2018, 4, 2)],
    ]

    run = take_in(workbook(HEADS, *june), cast.street, gone="remove", emptied="clear")
    assert (run.added, run.changed, run.unchanged, owed()) == (1, 1, 1, 1)
    assert entries() == {"东井": {"cost": "120"}, "西井": {"cost": "200", "loan": "50"}, "新井": {"cost": "1"}}
    steps = StepTaken.objects.active().filter(entry__name="新井")
    assert [(taken.step, taken.day) for taken in steps] == [("begun", None), ("tested", date(2018, 4, 2))]

    undo_import(run=run, by=SEED)
    assert stored() == before

    step_taken(Entry.objects.get(name="东井"), "tested")
    with pytest.raises(Refused, match="have since worked on its rows"):
        undo_import(run=first, by=SEED)


def test_undoing_an_import_reopens_the_duty_that_its_rows_had_met(cast):
    register(text=WELLS.replace("register: wells", "register: trainings").replace("water", "sessions"))
    met = Fulfilment.objects.filter(duty=duty(cast.street.placements.get(), "L12"))
    run = take_in(workbook(HEADS, *MAY), cast.street, "trainings")
    assert met.exists()
    undo_import(run=run, by=SEED)
    assert not met.exists()


def test_rows_below_one_merged_name_are_one_matter(cast):
    rows = [["机井名称", "工程状态", "造价（元）"], ["东井", "打井", 5], ["", "装泵", ""], ["西井", "打井", 6]]
    take_in(workbook(*rows, merged=["A2:A3", "C2:C3"]), cast.street)
    assert entries() == {"东井": {"state": "打井；装泵", "cost": "5"}, "西井": {"state": "打井", "cost": "6"}}
    several = workbook(*rows[:2], ["", "装泵", 7], merged=["A2:A3"])
    assert [(each["row"], each["column"]) for each in offer(several, cast.street).refused] == [(3, "造价（元）")]


def owed() -> int:
    return Duty.objects.filter(waiver=None, fulfilment=None).count()
