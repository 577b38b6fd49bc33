"""Name the tables on which a register's cached numbers depend, so that changes to other tables keep the cache."""

from taizhang.core.cache import Sources, watch_tables
from taizhang.domain.orgs.kinds import TREE_TABLES
from taizhang.domain.orgs.models import CalendarDay
from taizhang.domain.registers.calculation.lost_meetings import watches_meetings
from taizhang.domain.registers.catalogue.versions import list_all_versions
from taizhang.domain.registers.models import Correction, Entry, EntryMove, LogRow, Register, Rollover, StepTaken

MODELS = (Register, Rollover, Entry, EntryMove, Correction, StepTaken, LogRow, CalendarDay)
ENTRY_TABLES = watch_tables(*TREE_TABLES, *(model._meta.db_table for model in MODELS))
ALL_DATA: Sources = ()


def find_entry_sources(code: str) -> Sources:
    """Return the database tables whose changes invalidate a cached value calculated from the register `code`.

    The result is `ALL_DATA` if a version of the register reads values from outside its entries, or cannot be parsed.
    """
    definitions = [version.readable for version in list_all_versions() if version.code == code]
    is_self_contained = all(
        definition and not (definition.has_outside_values or watches_meetings(definition)) for definition in definitions
    )
    return ENTRY_TABLES if is_self_contained else ALL_DATA
