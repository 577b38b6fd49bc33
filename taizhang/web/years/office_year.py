"""The year that one office closes."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from django.urls import reverse

from taizhang.domain.access.roles import Permission
from taizhang.kernel.periods import Period
from taizhang.web.ui.desk import Desk


@dataclass(frozen=True, slots=True)
class OfficeYear:
    """A year, and the desk of the office that closes it."""

    desk: Desk
    year: int

    @property
    def period(self) -> Period:
        """The year as a period."""
        return Period.of_year(self.year)

    @property
    def new_year_on(self) -> date:
        """The first day after it."""
        return self.period.next.first

    @property
    def is_district(self) -> bool:
        """Whether the office decides about rules and registers, assesses and locks."""
        return self.desk.may(Permission.SCORES_CLOSE)

    @property
    def query(self) -> Mapping[str, str]:
        """The parameters with which lists and forms open for this office and year."""
        return {"organization": self.desk.code, "period": str(self.period)}

    def build_url(self, route: str = "years:end", *args: object, anchor: str | None = None) -> str:
        """Build an address of the year-end page, or of one of its actions, for this office and year."""
        return reverse(route, args=args, query={"organization": self.desk.code, "year": self.year}, fragment=anchor)
