"""The repairs, in the order in which they run.

To add one, append a `Repair` that names a migration of the same commit. If the commit has none, create an empty one
with `makemigrations --empty`.
"""

from taizhang.config.repairs.definitions import Repair
from taizhang.config.repairs.files import clear_cache, erase_originals
from taizhang.config.repairs.points import reverse_doubted_points
from taizhang.domain.assessments.actions.assessments import add_missing_seals
from taizhang.domain.assignments.actions.demands import merge_demands
from taizhang.domain.procedures.admission.actions.links import link_stored_applicants
from taizhang.domain.records.actions.doubts import mark_unshown_records

REPAIRS = (
    Repair("originals of pictures", erase_originals, before=("records", "0018_no_camera_tags")),
    Repair("cached searches", clear_cache, before=("records", "0018_no_camera_tags")),
    Repair("seals of assessments", add_missing_seals, before=("duties", "0012_programme_revisions")),
    Repair("doubted points", reverse_doubted_points, before=("records", "0014_doubted_duties")),
    Repair("unshown records", mark_unshown_records, before=("records", "0019_unshown_kinds")),
    Repair("people of applications", link_stored_applicants, before=("registers", "0016_people_of_entries")),
    Repair("repeated demands", merge_demands, before=("assignments", "0003_repeated_demands")),
)
