"""Export the facts of a year as a Parquet file."""

from datetime import date
from pathlib import Path

from taizhang.domain.assessments import facts
from taizhang.kernel.periods import Period
from taizhang.kernel.system.atomic_files import replace_file


def export_facts(folder: Path, period: Period, on: date) -> tuple[Path, int]:
    """Write the facts of a period's year, as known on a day, as Parquet; return the file and the number of rows.

    Duties that are not due by the day are included and marked as such.

    A draft is written first and then moved into place, so that readers never see an incomplete file.
    """
    # Imported here, because the module loads numpy and pyarrow.
    from taizhang.domain.assessments.facts.table import export_parquet

    tree_on = min(period.last, on)
    fact_table = facts.load("/", period.year, on, tree_on=tree_on)
    due = facts.load("/", period.year, on, live=True, tree_on=tree_on, measures=["duty:*"])
    folder.mkdir(parents=True, exist_ok=True)
    file = folder / f"facts-{period.year}.parquet"
    with replace_file(file) as draft:
        draft.write(export_parquet(fact_table, due))
    return file, len(fact_table)
