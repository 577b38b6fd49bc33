"""Show the table that offices keep on a screen, on paper and as a workbook."""

from functools import partial

from django.http import HttpResponseBase
from django.utils.translation import gettext

from taizhang.kernel.origins import Origin
from taizhang.web.duties.ledger.forms import ALL
from taizhang.web.duties.ledger.grid.cells import MEANINGS, SIGNS
from taizhang.web.duties.ledger.grid.grid import Grid, Row, name_month
from taizhang.web.duties.ledger.grid.marks import Mark
from taizhang.web.duties.ledger.grid.scope import MONTHS, GridFilter
from taizhang.web.duties.ledger.ledger import VIEW
from taizhang.web.ui.formats import format_period
from taizhang.web.ui.lists.exports import mark_download, print_response, workbook_response
from taizhang.web.ui.lists.tables import Column, Table
from taizhang.web.ui.lists.views import FILE_FORMATS
from taizhang.web.ui.locked_periods import show_as_locked
from taizhang.web.ui.pages import PageRequest, page, render_page


@page(VIEW)
def table(request: PageRequest) -> HttpResponseBase:
    """Show organisations down and months or requirements across; paper and workbook list every branch."""
    output = request.GET.get("format", "")
    grid = Grid(request, GridFilter.from_query(request.GET), whole=output in FILE_FORMATS)
    locked_on = show_as_locked(request, grid.place, grid.period)
    title = f"{grid.title} · {format_period(grid.period)}"
    name = f"{grid.place.short_name} · {title}" if grid.place else title
    if output == "xlsx":
        response = workbook_response(_build_table(grid), grid.rows, name, Origin(name, request.path))
        return mark_download(response, request.GET.get("mark", ""))
    if output == "print":
        legend = "　".join(f"{SIGNS[mark]} {MEANINGS[mark]}" for mark in Mark)
        return print_response(request, _build_table(grid), grid.rows, name, (), legend)
    months = {month: name_month(month) for month in MONTHS}
    context = {"grid": grid, "title": title, "signs": SIGNS, "meanings": MEANINGS, "all": ALL, "months": months}
    return render_page(request, "duties/ledger/grid.html", {**context, "locked_on": locked_on})


def _build_table(grid: Grid) -> Table:
    cells = (
        Column(
            f"cell_{heading.key}",
            heading.label,
            partial(_read_sign, place),
            align="center",
            kind="text",
            width="narrow",
        )
        for place, heading in enumerate(grid.headings)
    )
    names = Column("above", gettext("Belongs to")), Column("name", gettext("Organisation"), "place.short_name")
    return Table((*names, *cells), order=(), head="name")


def _read_sign(place: int, row: Row) -> str:
    return row.cells[place].sign
