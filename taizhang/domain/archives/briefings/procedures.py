"""Describe a branch's open admissions and transfers for its briefing.

Their registers are usually sealed. No applicant is named, and the rest is only for readers who may open the register.
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Sequence
from uuid import UUID

from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.procedures.admission.applicants import is_about_applicants
from taizhang.domain.procedures.transfers.shapes import find_shape, is_about_transfers
from taizhang.domain.registers.calculation.endings import ENDED, map_stages
from taizhang.domain.registers.calculation.filters import find_entries
from taizhang.domain.registers.calculation.past_values import annotate_past
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions, name_openly
from taizhang.domain.registers.catalogue.versions import list_all_versions
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.models import Entry, EntryQuerySet
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Text

type Describe = Callable[[BriefingScope, RegisterDefinition], Iterator[str]]


def list_parts(scope: BriefingScope) -> Iterator[Text]:
    """Yield a paragraph on the branch's admissions and transfers, if the district keeps such registers."""
    latest = {version.code: version for version in reversed(list_all_versions())}
    definitions = [version.definition for version in latest.values() if version.readable]
    of_applicants = list(filter(is_about_applicants, definitions))
    of_transfers = list(filter(is_about_transfers, definitions))
    admissions = _write_sentence(scope, "发展党员", of_applicants, _describe_admissions)
    transfers = _write_sentence(scope, "组织关系转接", of_transfers, _describe_transfers)
    if admissions or transfers:
        yield Text(admissions + transfers)


def _write_sentence(
    scope: BriefingScope, label: str, registers: Sequence[RegisterDefinition], describe: Describe
) -> str:
    if not registers:
        return ""
    is_sealed = any(definition.code in find_sealed_versions().values() for definition in registers)
    if not scope.may(Permission.PEOPLE_REVEAL if is_sealed else Permission.REGISTERS_VIEW):
        return f"{label}：生成人无权查看。"
    clauses = [clause for definition in registers for clause in describe(scope, definition)]
    return f"{label}：{'，'.join(clauses) or '无'}。"


def _describe_admissions(scope: BriefingScope, definition: RegisterDefinition) -> Iterator[str]:
    steps = _find_open_steps(scope, definition, find_entries(definition.code, scope.on, scope.place.path)).values()
    stage_of = map_stages(definition)
    counts = Counter(stage_of.get(step) for step in steps)
    stages = [f"{stage.label.zh}{counts[code]}人" for code, stage in definition.stages.items() if counts[code]]
    if steps:
        yield f"在办{len(steps)}人" + (f"（{SEPARATOR.join(stages)}）" if stages else "")


def _describe_transfers(scope: BriefingScope, definition: RegisterDefinition) -> Iterator[str]:
    if own := _find_open_steps(scope, definition, find_entries(definition.code, scope.on, scope.place.path)):
        yield f"本支部经办、尚未办结的{_name_transfers(own)}"
    shape = find_shape(definition)
    if shape and shape.branch:
        addressed = find_entries(definition.code, scope.on).filter(
            values__contains={shape.branch: scope.place.organization.code}
        )
        steps = _find_open_steps(scope, definition, addressed)
        if arriving := [key for key, step in steps.items() if step == shape.letter]:
            yield f"其他支部转来、尚未办结的{_name_transfers(arriving)}"


def _name_transfers(keys: Collection[UUID]) -> str:
    """Count transfers and name their members, or their entries if the member is in no roster."""
    entries = Entry.objects.filter(pk__in=keys).select_related("person", "register").order_by("year", "serial")
    names = [entry.person.name if entry.person else name_openly(entry) for entry in entries]
    return f"{len(names)}人（{SEPARATOR.join(names)}）"


def _find_open_steps(scope: BriefingScope, definition: RegisterDefinition, entries: EntryQuerySet) -> dict[UUID, str]:
    """Map each of `entries` that was still open on the briefing's day to its last step, or to "" if it had none."""
    closing = {ENDED, *(code for code, step in definition.steps.items() if step.closes)}
    steps = annotate_past(entries, definition, scope.on, scope.viewer.today).values_list("pk", "step_then")
    return {key: step for key, step in steps if step not in closing}
