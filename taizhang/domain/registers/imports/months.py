"""Recognise columns that fill a monthly log: 5月, 5月完成投资 or 2018-05, and 完成投资 in the file of a month."""

import dataclasses
from collections.abc import Iterable, Iterator, Mapping
from datetime import date

from taizhang.domain.registers.definitions.register import LogDefinition, RegisterDefinition
from taizhang.domain.registers.imports.periods import YEARS
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_spellings import Ambiguity, find_periods, normalize
from taizhang.kernel.tables.vocabulary import Item, plain_heading

MONTH = "month:"  # before log, field and month, in the key of a column
THIS_MONTH = ("本月", "当月")  # before the name of a field, in the file of a month
BY_END = "底前"  # 6月底前完成 is a deadline, not the month of a file.


@dataclasses.dataclass(frozen=True, slots=True)
class FileMonth:
    """The month and year that the title or the name of a file says; without a year, that of today."""

    year: int
    month: int | None
    years: Mapping[int, int] = dataclasses.field(default_factory=dict)  # by month, where the columns show another

    @classmethod
    def find(cls, texts: Iterable[str], today: date) -> "FileMonth":
        """Read them from titles and names, the first that says one."""
        plain = [normalize(text) for text in texts]
        months = (
            written.first
            for text in plain
            for written in find_periods(text)
            if written.kind is Kind.MONTH and written.count == 1 and not text.startswith(BY_END, written.end)
        )
        return cls(find_year(plain) or today.year, next(months, None))

    def find_first_day(self, key: str) -> date | None:
        """Return the first day of the month that a column is about."""
        year, month = split_month(key)
        number = month or self.month
        return date(year or self.years.get(number, self.year), number, 1) if number else None


def find_year(titles: Iterable[str]) -> int | None:
    """Return the first year that some normalised titles name. A number such as 2018 or 18年 may be anything."""
    named = (written for title in titles for written in find_periods(title) if written.year in YEARS)
    return next(
        (written.year for written in named if written.ambiguity not in (Ambiguity.NUMBER, Ambiguity.DURATION)), None
    )


def list_monthly_logs(definition: RegisterDefinition) -> Iterator[LogDefinition]:
    """Yield the logs that have one row a month."""
    return (log for log in definition.logs.values() if log.every is Kind.MONTH and log.presence is None)


def list_month_columns(definition: RegisterDefinition, today: date) -> Iterator[Item]:
    """Yield a column for each month of each field of a monthly log, with and without its year."""
    for log in list_monthly_logs(definition):
        for code, field in log.typed_fields.items():
            alone = len(log.typed_fields) == 1
            names = [plain_heading(field.label.zh), *(["", plain_heading(log.label.zh)] if alone else [])]
            for month in range(1, 13):
                said = [f"{month}月", f"{month}月份", f"{month:02}月"]
                yield _build_item(f"{log.code}.{code}:{month}", said, names)
                for year in (today.year - 1, today.year):
                    said = [f"{year}年{month}月", f"{year}-{month:02}", f"{year}-{month}", f"{year}.{month}"]
                    yield _build_item(f"{log.code}.{code}:{year}-{month}", said, names)


def list_current_columns(definition: RegisterDefinition) -> Iterator[Item]:
    """Yield a column for each field of a monthly log in the file of one month."""
    for log in list_monthly_logs(definition):
        for code, field in log.typed_fields.items():
            name = plain_heading(field.label.zh)
            yield Item(f"{MONTH}{log.code}.{code}:", name, tuple(f"{word}{name}" for word in THIS_MONTH))


def _build_item(key: str, months: Iterable[str], names: Iterable[str]) -> Item:
    titles = [f"{month}{name}" for name in names for month in months]
    return Item(f"{MONTH}{key}", titles[0], tuple(titles[1:]))


def split_month(key: str) -> tuple[int | None, int | None]:
    """Return the year and the month of a monthly column, as far as its heading names them."""
    year, _dash, month = key.rpartition(":")[2].rpartition("-")
    return int(year) if year else None, int(month) if month else None


def split_key(key: str) -> tuple[str, str]:
    """Return the log and the field that a monthly column fills."""
    log, _dot, field = key.removeprefix(MONTH).partition(":")[0].partition(".")
    return log, field
