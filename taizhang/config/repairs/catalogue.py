"""The repairs, in the order in which they run.

To add one, append a `Repair` that names a migration of the same commit. If the commit has none, create an empty one
with `makemigrations --empty`.
"""

from dataclasses import dataclass
from typing import Protocol

from taizhang.config.repairs.files import clear_cache, erase_originals
from taizhang.config.repairs.points import reverse_doubted_points
from taizhang.core.actor import Actor
from taizhang.domain.assessments.actions.assessments import add_missing_seals
from taizhang.domain.assignments.actions.demands import merge_demands
from taizhang.domain.procedures.admission.actions.links import link_stored_applicants
from taizhang.domain.records.actions.doubts import mark_unshown_records


class RepairFunction(Protocol):
    """A function that repairs stored data. It must be safe to repeat, because an interrupted repair starts again."""

    def __call__(self, *, by: Actor) -> None: ...


@dataclass(frozen=True)
class Repair:
    """A repair of the data that was stored before the migration `before`, given by its app label and name.

    `name` is stored in the database while the repair is pending, so it must not change.
    """

    name: str
    function: RepairFunction
    before: tuple[str, str]


REPAIRS = (
    Repair("originals of pictures", erase_originals, before=("records", "0018_no_camera_tags")),
    Repair("cached searches", clear_cache, before=("records", "0018_no_camera_tags")),
    Repair("seals of assessments", add_missing_seals, before=("duties", "0012_programme_revisions")),
    Repair("doubted points", reverse_doubted_points, before=("records", "0014_doubted_duties")),
    Repair("unshown records", mark_unshown_records, before=("records", "0019_unshown_kinds")),
    Repair("people of applications", link_stored_applicants, before=("registers", "0016_people_of_entries")),
    Repair("repeated demands", merge_demands, before=("assignments", "0003_repeated_demands")),
)
