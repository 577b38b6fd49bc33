"""`render_list`, which serves a filtered table as a page, a printout or a workbook with the same rows.

A view passes a `Listing` (the table and template), a `Filter` called `asked` (`filters.py`), and the rows that the user
may see. `render_list` narrows the rows by the filter, and returns an export at once. For a page, it continues:

1. `find_saved_filters` loads the saved filters, and may ask for a redirect to the user's default one.
2. `_find_page` loads one page of rows, which `Layout` (`layout.py`) renders.
3. `_tools` counts the rows of the list and of each chip, and builds the toolbar.

A chip (`chips.py`) is a quick-filter button, and its selection is the `Filter` that it opens. For example, under
`?year=2018` a chip for drafts counts the drafts of 2018.

Rows are handled as a `Statement` (`core/statements/`), which records the steps of a query so that it can be prepared
once. `then(function, *arguments)` adds a step, and `build()` returns an ordinary queryset.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import BooleanField, Case, Expression, Func, Prefetch, Q, QuerySet, When, prefetch_related_objects
from django.http import HttpResponseBase, HttpResponseRedirect, QueryDict
from django.utils.translation import gettext
from django_stubs_ext import StrPromise

from taizhang.core.cache import Sources
from taizhang.core.database.bulk import uuid_array
from taizhang.core.statements import Statement, as_statement, bind_text, prepare
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Placement
from taizhang.domain.preferences.models import SavedFilter, build_list_url
from taizhang.kernel.file_formats.origins import Origin
from taizhang.web.ui.lists.chips import Chip, ChipLink, expand_chips, link_chips, select_by_chips
from taizhang.web.ui.lists.export_names import find_export_names
from taizhang.web.ui.lists.exports import print_response, workbook_response
from taizhang.web.ui.lists.filter_bar import is_short_list
from taizhang.web.ui.lists.filters import Filter, Options, Selection
from taizhang.web.ui.lists.layout import Layout
from taizhang.web.ui.lists.names import with_distinct_names
from taizhang.web.ui.lists.paging import SIZE, Slice, page_links, slice_rows
from taizhang.web.ui.lists.tables import MOST, Column, Count, Table, count_together
from taizhang.web.ui.locked_periods import get_lock_note
from taizhang.web.ui.page_views import get_view_query
from taizhang.web.ui.pages import PageRequest, cached_for_user, render_page, tree_day
from taizhang.web.ui.templating.environment import change_query

PASSING = ("after", "before", "format", "all", "id")  # Query parameters that are not conditions of the filter.
FILE_FORMATS = ("xlsx", "print")  # The values of ?format=, which show no chart.
MOST_IN_CHIP = 9_999
# In a prepared statement, only a function of the day can be used.
Urgency = Sequence[Q] | Case | Callable[[date], Case]


@dataclass(frozen=True, slots=True)
class SavedFilters:
    """The saved filters of a list that the user owns or that colleagues share, and the URL's current `query`."""

    address: str
    query: str
    own: Sequence[SavedFilter] = ()
    shared: Sequence[SavedFilter] = ()
    first: str | None = None  # The URL of the default filter to redirect to, if the list was opened without conditions.

    @property
    def unfiltered_url(self) -> str:
        """The URL that lists all rows, bypassing the user's default filter."""
        return build_list_url(self.address, "")

    @property
    def current(self) -> SavedFilter | None:
        """The saved filter whose conditions equal the current ones, or None."""
        return next(
            (
                saved_filter
                for saved_filter in (*self.own, *self.shared)
                if (saved_filter.address, saved_filter.query) == (self.address, self.query) and self.query
            ),
            None,
        )


def find_saved_filters(request: PageRequest, address: str = "", former_address: str = "") -> SavedFilters:
    """Load the saved filters of the current list. This takes one query, or two if colleagues share any.

    Filters that were saved for the list's previous URL, `former_address`, are offered too. Their conditions have a
    different meaning, so none of them is marked as current. A default filter among them applies only if the list has no
    default at its present URL.
    """
    view = get_view_query(request)
    address = address or request.path + view
    conditions = request.GET.copy()
    if view:
        conditions.pop("view", None)  # The view is part of the list's address, not a condition.
    query = read_conditions(conditions)
    if not hasattr(request, "account"):
        return SavedFilters(address, query)
    account = request.account
    sharing = tuple(sorted(sharing_organizations(account, request)))
    offered = prepare(_select_offered, account.pk, sharing, bind_text(address), bind_text(former_address)).fetch()
    own = [saved_filter for saved_filter in offered if saved_filter.account_id == account.pk]
    shared = [saved_filter for saved_filter in offered if saved_filter.account_id != account.pk]
    # The default manager also loads the account's person.
    prefetch_related_objects(shared, Prefetch("account", Account.objects.all()))
    defaults = {saved.address: saved for saved in own if saved.is_default and saved.query}
    default = defaults.get(address) or defaults.get(former_address)
    # The default applies only if the URL has no parameters, apart from the one that selects the view.
    is_opened = request.META.get("QUERY_STRING", "") == view.removeprefix("?")
    return SavedFilters(address, query, own, shared, default.url if default and is_opened else None)


def _select_offered(
    account_id: UUID, organization_ids: tuple[UUID, ...], address: object, former_address: object
) -> QuerySet[SavedFilter]:
    offered = SavedFilter.objects.offered(account_id, organization_ids)
    return offered.filter(Q(address=address) | Q(address=former_address))


def sharing_organizations(account: Account, request: PageRequest) -> set[UUID]:
    """Return the IDs of the organisations in which the user holds a role today, whose staff share saved filters."""
    return {held.organization_id for held in policy.held(account, request.today)}


def read_conditions(query: QueryDict) -> str:
    """Return a list's filter conditions as a canonical query string: sorted, without paging or format parameters."""
    conditions = QueryDict(mutable=True)
    for name in sorted(query):
        values = [value for value in query.getlist(name) if value]
        if values and name not in (*PASSING, "show"):
            conditions.setlist(name, values)
    return change_query(conditions, {})[1:]


class Bar(NamedTuple):
    """One bar of the chart above a list: its label, its count, and the URL of its rows."""

    label: str
    number: int
    url: str = ""


@dataclass(frozen=True, slots=True)
class Summary:
    """The bar chart above a list. It is falsy, and so not shown, if all bars are zero."""

    title: str
    bars: Sequence[Bar]

    @property
    def total(self) -> int:
        """The sum of all bars."""
        return sum(bar.number for bar in self.bars)

    @property
    def largest(self) -> int:
        """The value of the longest bar."""
        return max((bar.number for bar in self.bars), default=0)

    def __bool__(self) -> bool:
        return self.total > 0


def summarize_by_state(counts: Mapping[Any, int], labels: Mapping[Any, Any], list_filter: Filter) -> Summary:
    """Build a bar chart from the `counts` of each state, labelled by `labels`. Each bar links to its filtered rows."""
    bars = [Bar(str(labels[state]), number, list_filter.query_string(state=state)) for state, number in counts.items()]
    return Summary(gettext("By state"), [bar for bar in bars if bar.number])


@dataclass(frozen=True, slots=True)
class Listing:
    """The definition of a list page for `render_list`: its name, table and template.

    The template renders the filter with target="#list", and the rows in an element with that id, which htmx swaps.

    - `summary` builds the chart above the rows.
    - `file` is the workbook's name, if it differs from `name`.
    - `count` is the number of rows, if the view knows it already.
    - `taken_by` is the kind of import that can read the exported workbook.
    - `select` applies the conditions that the filter leaves to the view, also when `chips` are counted.
    - `urgent` lists conditions whose rows come first, in that order, unless the user sorts. It may instead be a `Case`
      that ranks the rows.
    """

    name: StrPromise | str
    table: Table
    template: str
    size: int = SIZE
    # Receives a queryset or a statement, whichever `render_list` received.
    summary: Callable[[Any], Summary] | None = None
    file: str = ""
    count: Count | None = None
    taken_by: str = ""
    note: str = ""  # Printed below the list's name.
    # Cache the counts and the summary. Only for rows that depend on the URL alone, and that only actions change.
    cached: bool = False
    chips: Sequence[Chip | str] = ()
    urgent: Urgency = ()
    select: Callable[[QuerySet[Any], Any], QuerySet[Any]] | None = None
    sources: Sources = ()  # The sources of the cached counts, as for `cached_as`.
    former_address: str = ""  # The URL of a list that this one replaces, whose page translates the filters saved there.
    # Replaces `slice_rows`, for an order that is expensive.
    find_page: Callable[[Any, Sequence[str]], Slice[Any]] | None = None

    def narrow(self, rows: QuerySet[Any], asked: Filter) -> QuerySet[Any]:
        """Return the `rows` that match the filter `asked`, including the conditions that `select` applies."""
        return _narrow(rows, self.select, asked)


@dataclass(frozen=True, slots=True)
class ListTools:
    """The template data for a list's toolbar: the count, the choice of columns, saved filters, chips and exports."""

    count: Count
    columns: tuple[Column, ...]  # All columns that the user may choose.
    chosen: tuple[str, ...]
    naming: str
    kept: SavedFilters
    xlsx: str
    paper: str
    summary: Summary | None = None
    chips: Sequence[Chip] = ()
    chip_links: Sequence[ChipLink] = ()
    first: int | None = 1  # The position of the page's first row in the list.

    @property
    def is_short(self) -> bool:
        """Whether the list is so short that the tools go below its rows."""
        return is_short_list(self.count.number)


def render_list(
    request: PageRequest,
    listing: Listing,
    asked: Filter,
    rows: QuerySet[Any] | Statement,
    *,
    options: Mapping[str, Options] | None = None,
    context: Mapping[str, Any] | None = None,
) -> HttpResponseBase:
    """Render a list as a page, or all its rows as a workbook (`?format=xlsx`) or a printout (`?format=print`).

    `rows` must already be limited to the user's scope, and the filter `asked` is applied here. `options` supplies the
    choices of filter fields. The template receives `title`, `columns`, `lines`, `sort`, `filters`, `next`, `previous`
    and `tools`. A list that is opened without conditions redirects to the user's default filter.
    """
    order = listing.table.ordering(asked.sort)
    filtered = as_statement(rows).then(_narrow, listing.select, asked)
    output_format = request.GET.get("format", "")
    if output_format == "xlsx":
        return _workbook(request, listing, asked, filtered.order_by(*order).build())
    table = with_distinct_names(request, listing.table.chosen(asked.columns))
    choices = _named(asked, options or {}, tree_day(request))
    if output_format == "print":
        printed = filtered.order_by(*order).build()
        return print_response(request, table, printed, str(listing.name), asked.conditions(**choices), listing.note)
    saved_filters = find_saved_filters(request, former_address=listing.former_address)
    if saved_filters.first is not None:
        return HttpResponseRedirect(saved_filters.first)
    part = _find_page(request, listing, asked, filtered)
    lines = Layout(table, part.rows, asked.sort, is_fixed=bool(asked.columns), is_whole=not (part.after or part.before))
    page_context = page_links(request.GET, part) | {
        "title": str(listing.name),
        "columns": lines.columns,
        "lines": lines,
        "sort": asked.sort,
        "filters": asked.fields(**choices),
        "tools": _tools(request, listing, asked, rows, part, saved_filters),
    }
    return render_page(request, listing.template, {**page_context, **(context or {})})


def _narrow(
    rows: QuerySet[Any], select: Callable[..., Any] | None, asked: Filter, *changes: tuple[str, Any]
) -> QuerySet[Any]:
    """Apply the filter `asked` and `select` to `rows`, after a chip's `changes` to the filter's fields."""
    asked = replace(asked, **dict(changes)) if changes else asked
    return asked.apply(select(rows, asked) if select else rows)


def _find_page(request: PageRequest, listing: Listing, asked: Filter, rows: Statement) -> Slice[Any]:
    """Load the current page of a list, with urgent rows first unless the user has chosen a sort order.

    No database index covers urgency, so the IDs of the first page are cached if `listing.cached` is set.
    """
    order = listing.table.ordering(asked.sort)
    if listing.find_page:
        return listing.find_page(rows.build(), order)
    if not listing.urgent or asked.sort:
        return slice_rows(rows, order, request.GET, listing.size)
    order = ("urgency", *order)
    ranked = rows.then(_with_urgency, listing.urgent, request.on)
    if listing.cached and not {"after", "before"} & request.GET.keys():
        find_first = partial(ranked.order_by(*order).limit(listing.size + 1).fetch_column, "pk")
        key = "first rows", request.path, read_conditions(request.GET)
        first = cached_for_user(request, key, find_first, listing.sources)
        ranked = ranked.then(_keep_listed, bind_text(uuid_array(first)))
    return slice_rows(ranked, order, request.GET, listing.size)


def _with_urgency(rows: QuerySet[Any], urgent: Urgency, on: date) -> Any:
    """Annotate `rows` with the rank `urgency`, in which lower numbers come first."""
    ranks = urgent(on) if callable(urgent) else urgent
    return rows.annotate(urgency=ranks if isinstance(ranks, Case) else _rank(ranks))


def _keep_listed(rows: QuerySet[Any], keys: Expression) -> QuerySet[Any]:
    """Filter `rows` to the IDs in the SQL array `keys`.

    This uses `= ANY(...)`, because the database would join an ordinary subquery to every row of the list.
    """
    array = Func(keys, template="ANY((SELECT %(expressions)s::uuid[])::uuid[])")
    return rows.filter(Func("pk", array, template="%(expressions)s", arg_joiner=" = ", output_field=BooleanField()))


def _rank(conditions: Sequence[Q]) -> Case:
    """Build an expression for the index of the first of `conditions` that a row meets."""
    return Case(*(When(condition, then=rank) for rank, condition in enumerate(conditions)), default=len(conditions))


def _named(asked: Filter, options: Mapping[str, Options], on: date) -> dict[str, Options]:
    """Return the filter's `options`, adding the organisation named in the URL if it is missing from them."""
    choices = dict(options)
    for field in choices.keys() & {"organization", "street", "office"}:
        code = getattr(asked, field, "")
        if code and all(code != offered_code for offered_code, _name in choices[field]):
            names = Placement.objects.on(on).filter(organization__code=code).values_list("short_name", flat=True)
            choices[field] = [*((code, name) for name in names), *choices[field]]
    return choices


def _workbook(request: PageRequest, listing: Listing, asked: Filter, rows: QuerySet[Any]) -> HttpResponseBase:
    """Return a list's ticked rows as a workbook, or all its rows if none is ticked."""
    table = listing.table.chosen(asked.columns, file=True)
    chosen = Selection.of(request.GET).narrow(rows)
    origin = Origin(str(listing.name), request.path, listing.taken_by)
    return workbook_response(
        table, chosen, listing.file or str(listing.name), origin, find_export_names(request), get_lock_note(request)
    )


def _tools(
    request: PageRequest,
    listing: Listing,
    asked: Filter,
    rows: QuerySet[Any] | Statement,
    part: Slice[Any],
    saved_filters: SavedFilters,
) -> ListTools:
    """Build the toolbar of a list. `rows` are not yet filtered, and `part` is the current page."""
    chips = expand_chips(listing.chips, asked)
    selections = select_by_chips(chips, asked)

    count_rows = partial(_count, listing, asked, as_statement(rows), selections)
    # The counts are cached in two groups. The first depends only on the listing's `sources`, and so stays valid longer
    # than that of the chips which read all data.
    of_sources = [asked, *(selection for chip, selection in selections if not chip.reads_all_data)]
    of_all_data = [selection for chip, selection in selections if chip.reads_all_data]

    def summarize() -> tuple[list[Count], Summary | None]:
        return count_rows(of_sources), _summarize(listing, asked, rows)

    key = "list", saved_filters.address, saved_filters.query, bool(chips)
    counted, summary = cached_for_user(request, key, summarize, listing.sources) if listing.cached else summarize()
    counts = dict(zip(of_sources, counted, strict=True))
    if of_all_data:
        count_others = partial(count_rows, of_all_data)
        others = cached_for_user(request, (*key, "chips"), count_others) if listing.cached else count_others()
        counts.update(zip(of_all_data, others, strict=True))
    count = counts[asked]
    chip_counts = [counts[selection] for _chip, selection in selections]
    # The rows of the last page are numbered back from the total.
    is_last = part.before and not part.after and not count.more
    return ListTools(
        count=count,
        columns=listing.table.columns,
        chosen=tuple(column.key for column in listing.table.chosen(asked.columns).columns),
        naming=listing.table.naming,
        kept=saved_filters,
        xlsx=_link(request, format="xlsx"),
        paper=_link(request, format="print"),
        summary=summary,
        chips=chips,
        chip_links=link_chips(selections, chip_counts, asked, partial(_link, request)),
        first=max(1, count.number - len(part) + 1) if is_last else part.first,
    )


def _summarize(listing: Listing, asked: Filter, rows: QuerySet[Any] | Statement) -> Summary | None:
    if listing.summary is None:
        return None
    filtered = as_statement(rows).then(_narrow, listing.select, asked)
    return listing.summary(filtered if isinstance(rows, Statement) else filtered.build())


def _count(
    listing: Listing,
    asked: Filter,
    rows: Statement,
    selections: Sequence[tuple[Chip, Filter]],
    wanted: Sequence[Filter],
) -> list[Count]:
    """Count the rows that match each filter in `wanted`: the list's own filter, or that of a quick-filter button.

    Counts that the view has already supplied need no query.
    """
    counts = _collect_known_counts(listing, asked, selections)
    unknown = [selection for selection in dict.fromkeys(wanted) if selection not in counts]
    chip_fields = sorted({chip.field for chip, _selection in selections})

    queries = []
    for selection in unknown:
        # A chip is expressed as its changes to `asked`. Without changes, this is the count of the list itself.
        changes = [
            (name, getattr(selection, name)) for name in chip_fields if getattr(selection, name) != getattr(asked, name)
        ]
        limit = MOST_IN_CHIP if changes else MOST
        queries.append((rows.then(_narrow, listing.select, asked, *changes), limit))
    counts.update(zip(unknown, count_together(queries), strict=True))
    return [counts[selection] for selection in wanted]


def _collect_known_counts(
    listing: Listing, asked: Filter, selections: Sequence[tuple[Chip, Filter]]
) -> dict[Filter, Count]:
    """Return the row counts that the view has already supplied for a list and its chips, keyed by filter."""
    counts = {}
    for chip, selection in selections:
        if chip.count is not None:
            counts[selection] = chip.count if isinstance(chip.count, Count) else Count(chip.count)
    if listing.count is not None:
        counts[asked] = listing.count
    return counts


def _link(request: PageRequest, **changes: Any) -> str:
    """Return the current query string with `changes`, reset to the first page."""
    return change_query(request.GET.copy(), {"after": None, "before": None, **changes})
