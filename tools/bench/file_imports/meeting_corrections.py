"""Compare the processor time of correcting and withdrawing 600 imported meetings with that of importing them."""

import csv
import io
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres.database import analyze
from taizhang.core.actor import Actor
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.models import Person
from taizhang.domain.records.actions.doubts import DoubtAnswer
from taizhang.domain.records.actions.imports import approve_imported
from taizhang.domain.records.models import Activity
from tools.bench.file_imports.meetings import MINUTES, found_district
from tools.bench.measurements import Figure
from tools.bench.rosters import actor, district
from tools.bench.timing import read_processor_time

BRANCHES = 30
WEEKS = 20
PEOPLE = 600
FIRST_DAY = date(2018, 1, 3)
HEADINGS = ("支部名称", "会议类型", "会议名称", "召开时间", "地点", "参会人员", "请假人员", "会议记录", "状态")
HELD = "已召开"
CANCELLED = "已作废"
ANSWERS = {"duties": "later", "changed": "correct", "gone": "withdraw", f"word:state:{CANCELLED}": "-"}
MOST_TIMES = 10

Members = Mapping[str, Sequence[str]]


def run() -> list[Figure]:
    """Import a list, and then versions that correct waiting and approved records, and that cancel them."""
    members = found_district(district()[:BRANCHES], PEOPLE)
    clerk, colleague = (replace(actor(), person_id=person.pk) for person in Person.objects.all()[:2])
    # The first preview loads the code and fills the caches.
    file = _write_list(members, 0, HELD)
    import_runs.preview(kind="meetings", file=file, name="first.csv", answers=ANSWERS, where=WholeTree(), by=clerk)
    new = _measure(_write_list(members, 1, HELD), clerk)
    seconds = {"Correcting a colleague's 600 waiting meetings": _measure(_write_list(members, 2, HELD), colleague)}
    keys = list(Activity.objects.values_list("submission_id", flat=True))
    approve_imported(submission_ids=keys, answer=DoubtAnswer("已核实"), by=actor())
    seconds["Correcting 600 approved meetings"] = _measure(_write_list(members, 3, HELD), clerk)
    seconds["Withdrawing 600 approved meetings"] = _measure(_write_list(members, 3, CANCELLED), clerk)
    return [
        Figure(f"{what}, against 600 new ones", spent / new, "×", MOST_TIMES, note=f"{spent:.1f} s and {new:.1f} s")
        for what, spent in seconds.items()
    ]


def _measure(file: io.BytesIO, by: Actor) -> float:
    """Return the processor time that previewing and applying `file` takes."""
    analyze(find_data_folder())
    by = replace(by, at=actor().at)
    start = read_processor_time()
    waiting = import_runs.preview(kind="meetings", file=file, name="a.csv", answers=ANSWERS, where=WholeTree(), by=by)
    applied = import_runs.apply_import(run=waiting.run, where=WholeTree(), by=by)
    if applied.added + applied.changed != BRANCHES * WEEKS:
        raise RuntimeError(f"{applied.added} meetings were added, and {applied.changed} changed.")
    return read_processor_time() - start


def _write_list(members: Members, version: int, state: str) -> io.BytesIO:
    text = io.StringIO()
    csv.writer(text).writerows((HEADINGS, *_list_rows(members, version, state)))
    return io.BytesIO(text.getvalue().encode())


def _list_rows(members: Members, version: int, state: str) -> Iterator[tuple[object, ...]]:
    """Yield a meeting a week for each branch. Each `version` has another place, and another member on leave."""
    for branch, names in members.items():
        unique = [name for name in names if names.count(name) == 1]
        for week in range(WEEKS):
            absent = unique[(week + version) % len(unique)]
            came = "、".join(name for name in names if name != absent)
            day = FIRST_DAY + timedelta(weeks=week)
            head = (branch, "主题党日", f"第{week + 1}周学习", day, f"第{version}会议室")
            yield *head, came, f"{absent}（事假）", f"{branch}{day}。{MINUTES}", state
