"""Question a change of what an entry said when it was finished."""

from collections.abc import Iterator, Mapping
from typing import Any

from taizhang.core.doubts import Doubt
from taizhang.domain.registers.catalogue.sealing import label_openly
from taizhang.domain.registers.models import Entry
from taizhang.kernel.errors import N_


def find_finished_doubts(entry: Entry, before: Mapping[str, Any]) -> Iterator[Doubt]:
    """Doubt each stored value that was replaced or emptied after a closing step. Filling a gap is not doubted."""
    definition = entry.register.definition
    step = definition.steps.get(entry.step)
    if step is None or not step.closes:
        return
    for code, field in definition.typed_fields.items():
        if before.get(code) not in (None, entry.values.get(code)):
            yield Doubt(
                N_("{name} was finished with “{step}”, and this changes its “{field}”."),
                N_("Save it only to correct a mistake."),
                code="registers.finished-change",
                name=label_openly(entry),
                step=step.label,
                field=field.label,
            )
