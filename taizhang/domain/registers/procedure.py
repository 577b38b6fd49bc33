"""The one interface through which the engine of registers calls code that serves only some registers.

The engine never asks which kind of register it has before it. It asks `find_procedure` for the procedure of a
definition, and calls its methods. A register that is pure data gets `Procedure` itself, whose methods do nothing.
"""

from collections import defaultdict
from collections.abc import Mapping
from functools import lru_cache
from typing import Any, TypeVar

from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.kernel.tables.values import KnownDay

Part = TypeVar("Part")


class Procedure:
    """What a kind of register does beyond its definition. A subclass overrides what it needs, and keeps no state."""

    def serves(self, definition: RegisterDefinition) -> bool:
        """Check whether a register needs this procedure, by looking only at its definition."""
        return True

    def find_partial_day(self, field: FieldDefinition, values: Mapping[str, Any]) -> KnownDay | None:
        """Return the month that a field of days holds, if the procedure accepts that its day is unknown.

        `values` are the stored values of an entry. Pages, workbooks and papers show the month instead of its first day.
        """
        return None


_procedures: list[Procedure] = [Procedure()]
_parts = defaultdict[type, list[object]](list)


def register_procedure(procedure: Procedure) -> None:
    """Make a procedure known. If several serve a register, it gets the one that was registered last."""
    _procedures.append(procedure)
    find_procedure.cache_clear()


@lru_cache(maxsize=512)
def find_procedure(definition: RegisterDefinition) -> Procedure:
    """Return the procedure of a register."""
    return next(procedure for procedure in reversed(_procedures) if procedure.serves(definition))


def add_part(procedure_class: type[Procedure], part: object) -> None:
    """Give a procedure and its subclasses their own rules for imports, fields of papers, or pages."""
    _parts[procedure_class].append(part)


def find_part(definition: RegisterDefinition, base: type[Part]) -> Part:
    """Return the part of a register's procedure that is derived from `base`, or else a plain `base`."""
    for procedure_class in type(find_procedure(definition)).__mro__:
        for part in _parts.get(procedure_class, ()):
            if isinstance(part, base):
                return part
    return base()
