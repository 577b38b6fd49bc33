"""List pages: one filter, one table; the page, its chart, saved filters, paper and workbook show the same rows."""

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

from taizhang.core.bulk import uuid_array
from taizhang.core.cache import Sources
from taizhang.core.statements import Statement, as_statement, bind_text, prepare
from taizhang.domain.access import policy
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Placement
from taizhang.domain.preferences.models import SavedFilter, build_list_url
from taizhang.kernel.file_formats.origins import Origin
from taizhang.web.ui.lists.chips import Chip, ChipLink, expand_chips, link_chips, select_by_chips
from taizhang.web.ui.lists.export_names import find_export_names
from taizhang.web.ui.lists.exports import mark_download, print_response, workbook_response
from taizhang.web.ui.lists.filter_bar import is_short_list
from taizhang.web.ui.lists.filters import Filter, Options, Selection
from taizhang.web.ui.lists.layout import Layout
from taizhang.web.ui.lists.names import with_distinct_names
from taizhang.web.ui.lists.paging import SIZE, Slice, page_links, slice_rows
from taizhang.web.ui.lists.tables import MOST, Column, Count, Table, count_together
from taizhang.web.ui.locked_periods import get_lock_note
from taizhang.web.ui.page_views import get_view_query
from taizhang.web.ui.pages import PageRequest, cached_for_user, render_page, tree_day
from taizhang.web.ui.templating import change_query

PASSING = ("after", "before", "format", "all", "id")  # of an address, what is no condition
FILE_FORMATS = ("xlsx", "print")  # of ?format=; they show no chart
MOST_IN_CHIP = 9_999
Urgency = Sequence[Q] | Case | Callable[[date], Case]  # only a function of the day can be prepared


@dataclass(frozen=True, slots=True)
class SavedFilters:
    """One's own filters of a list, those that colleagues share, and what the address says now."""

    address: str
    query: str
    own: Sequence[SavedFilter] = ()
    shared: Sequence[SavedFilter] = ()
    first: str | None = None  # where a list opened without conditions goes

    @property
    def unfiltered_url(self) -> str:
        """The address of all rows, whatever the default filter is."""
        return build_list_url(self.address, "")

    @property
    def current(self) -> SavedFilter | None:
        """The active filter, if it is a saved one."""
        return next(
            (
                saved_filter
                for saved_filter in (*self.own, *self.shared)
                if (saved_filter.address, saved_filter.query) == (self.address, self.query) and self.query
            ),
            None,
        )


def find_saved_filters(request: PageRequest, address: str = "", former_address: str = "") -> SavedFilters:
    """Return the saved filters of a list's page; one query, and one more where colleagues share some.

    Those of `former_address` are offered too. Their conditions have another meaning, so none is current, and their
    default applies only if the list has none of its own.
    """
    view = get_view_query(request)
    address = address or request.path + view
    conditions = request.GET.copy()
    if view:
        conditions.pop("view", None)  # It is a part of the address.
    query = read_conditions(conditions)
    if not hasattr(request, "account"):
        return SavedFilters(address, query)
    account = request.account
    sharing = tuple(sorted(sharing_organizations(account, request)))
    offered = prepare(_select_offered, account.pk, sharing, bind_text(address), bind_text(former_address)).fetch()
    own = [saved_filter for saved_filter in offered if saved_filter.account_id == account.pk]
    shared = [saved_filter for saved_filter in offered if saved_filter.account_id != account.pk]
    prefetch_related_objects(shared, Prefetch("account", Account.objects.all()))  # with its person
    defaults = {saved.address: saved for saved in own if saved.is_default and saved.query}
    default = defaults.get(address) or defaults.get(former_address)
    is_opened = request.META.get("QUERY_STRING", "") == view.removeprefix("?")
    return SavedFilters(address, query, own, shared, default.url if default and is_opened else None)


def _select_offered(
    account_id: UUID, organization_ids: tuple[UUID, ...], address: object, former_address: object
) -> QuerySet[SavedFilter]:
    offered = SavedFilter.objects.offered(account_id, organization_ids)
    return offered.filter(Q(address=address) | Q(address=former_address))


def sharing_organizations(account: Account, request: PageRequest) -> set[UUID]:
    """Return the organisations where the user holds a post of the system today: their people share filters."""
    return {held.organization_id for held in policy.held(account, request.today)}


def read_conditions(query: QueryDict) -> str:
    """Return the conditions in a URL of a list, ordered by name and without what belongs to one visit."""
    conditions = QueryDict(mutable=True)
    for name in sorted(query):
        values = [value for value in query.getlist(name) if value]
        if values and name not in (*PASSING, "show"):
            conditions.setlist(name, values)
    return change_query(conditions, {})[1:]


class Bar(NamedTuple):
    """One bar: what it counts, how many, and where they are listed."""

    label: str
    number: int
    url: str = ""


@dataclass(frozen=True, slots=True)
class Summary:
    """A title and its bars; drawn when there is something to compare."""

    title: str
    bars: Sequence[Bar]

    @property
    def total(self) -> int:
        """Everything counted together."""
        return sum(bar.number for bar in self.bars)

    @property
    def largest(self) -> int:
        """The longest bar."""
        return max((bar.number for bar in self.bars), default=0)

    def __bool__(self) -> bool:
        return self.total > 0


def summarize_by_state(counts: Mapping[Any, int], words: Mapping[Any, Any], asked: Filter) -> Summary:
    """Count how many are in each state that occurs; each bar opens its rows by the filter's `state`."""
    bars = [Bar(str(words[state]), number, asked.query_string(state=state)) for state, number in counts.items()]
    return Summary(gettext("By state"), [bar for bar in bars if bar.number])


@dataclass(frozen=True, slots=True)
class Listing:
    """A kind of list: its name (also of the workbook), its table and its template.

    The template draws the filter with target="#list" and the rows in an element of that id, which htmx swaps.
    `summary` counts the rows of the filter for the chart above them; `file` names the workbook otherwise; `count` is
    how many rows there are, where the page knows already; `taken_by` is the kind of import that takes it back.
    `chips` are counted by the filter, and by `select`, which applies what it leaves to the view. On the page, rows
    that meet a condition of `urgent` come first, in that order, until the reader sorts; or it gives their ranks.
    """

    name: StrPromise | str
    table: Table
    template: str
    size: int = SIZE
    summary: Callable[[Any], Summary] | None = None  # gets a queryset or a statement, as `render_list` did
    file: str = ""
    count: Count | None = None
    taken_by: str = ""
    note: str = ""  # stands under the name on paper
    cached: bool = False  # counts and summary; for rows that follow from the address and change by actions only
    chips: Sequence[Chip | str] = ()
    urgent: Urgency = ()
    select: Callable[[QuerySet[Any], Any], QuerySet[Any]] | None = None
    sources: Sources = ()  # of the cached counts, as for `cached_as`
    former_address: str = ""  # of a list that this one replaces, whose page translates the filters saved there
    find_page: Callable[[Any, Sequence[str]], Slice[Any]] | None = None  # in place of `slice_rows`, for a costly order

    def narrow(self, rows: QuerySet[Any], asked: Filter) -> QuerySet[Any]:
        """Return the rows that a filter leaves."""
        return _narrow(rows, self.select, asked)


@dataclass(frozen=True, slots=True)
class ListTools:
    """The tools of a list: the count, the columns, saved filters, and exports."""

    count: Count
    columns: tuple[Column, ...]  # all that may be chosen
    chosen: tuple[str, ...]
    naming: str
    kept: SavedFilters
    xlsx: str
    paper: str
    summary: Summary | None = None
    chips: Sequence[Chip] = ()
    chip_links: Sequence[ChipLink] = ()
    first: int | None = 1  # the number of the page's first row

    @property
    def is_short(self) -> bool:
        """Whether the tools stand below the rows."""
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
    """Show the page of a list; with ?format=xlsx all its rows as a workbook, with ?format=print in print.

    `rows` are in the user's scope; the filter is applied here. `options` gives fields of the filter their choices.
    The template receives title, columns, lines, sort, filters, next, previous, tools. Opened without any condition it
    redirects to the user's default filter.
    """
    order = listing.table.ordering(asked.sort)
    found = as_statement(rows).then(_narrow, listing.select, asked)
    output_format = request.GET.get("format", "")
    if output_format == "xlsx":
        return _workbook(request, listing, asked, found.order_by(*order).build())
    table = with_distinct_names(request, listing.table.chosen(asked.columns))
    choices = _named(asked, options or {}, tree_day(request))
    if output_format == "print":
        printed = found.order_by(*order).build()
        return print_response(request, table, printed, str(listing.name), asked.conditions(**choices), listing.note)
    saved_filters = find_saved_filters(request, former_address=listing.former_address)
    if saved_filters.first is not None:
        return HttpResponseRedirect(saved_filters.first)
    part = _find_page(request, listing, asked, found)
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
    """Apply a filter, after the changes that a chip makes to its fields."""
    asked = replace(asked, **dict(changes)) if changes else asked
    return asked.apply(select(rows, asked) if select else rows)


def _find_page(request: PageRequest, listing: Listing, asked: Filter, rows: Statement) -> Slice[Any]:
    """Find the rows of the page. No index knows which are urgent, so a cached list keeps those of its first page."""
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
    ranks = urgent(on) if callable(urgent) else urgent
    return rows.annotate(urgency=ranks if isinstance(ranks, Case) else _rank(ranks))


def _keep_listed(rows: QuerySet[Any], keys: Expression) -> QuerySet[Any]:
    """Keep the rows whose keys are in an array. As a subquery, it would be joined to every row of the list."""
    array = Func(keys, template="ANY((SELECT %(expressions)s::uuid[])::uuid[])")
    return rows.filter(Func("pk", array, template="%(expressions)s", arg_joiner=" = ", output_field=BooleanField()))


def _rank(conditions: Sequence[Q]) -> Case:
    """Select the number of the first condition that a row meets."""
    return Case(*(When(condition, then=rank) for rank, condition in enumerate(conditions)), default=len(conditions))


def _named(asked: Filter, options: Mapping[str, Options], on: date) -> dict[str, Options]:
    """Return the choices, with the name of an organisation that the URL names and that is not offered."""
    choices = dict(options)
    for field in choices.keys() & {"organization", "street", "office"}:
        code = getattr(asked, field, "")
        if code and all(code != one for one, _name in choices[field]):
            names = Placement.objects.on(on).filter(organization__code=code).values_list("short_name", flat=True)
            choices[field] = [*((code, name) for name in names), *choices[field]]
    return choices


def _workbook(request: PageRequest, listing: Listing, asked: Filter, rows: QuerySet[Any]) -> HttpResponseBase:
    """Return the ticked rows, else all, as a workbook."""
    table = listing.table.chosen(asked.columns, file=True)
    chosen = Selection.of(request.GET).narrow(rows)
    origin = Origin(str(listing.name), request.path, listing.taken_by)
    response = workbook_response(
        table, chosen, listing.file or str(listing.name), origin, find_export_names(request), get_lock_note(request)
    )
    return mark_download(response, request.GET.get("mark", ""))


def _tools(
    request: PageRequest,
    listing: Listing,
    asked: Filter,
    rows: QuerySet[Any] | Statement,
    part: Slice[Any],
    saved_filters: SavedFilters,
) -> ListTools:
    chips = expand_chips(listing.chips, asked)
    selections = select_by_chips(chips, asked)

    def summarize() -> tuple[list[Count], Summary | None]:
        return _count(listing, asked, as_statement(rows), selections), _summarize(listing, asked, rows)

    key = "list", saved_filters.address, saved_filters.query
    counted = cached_for_user(request, key, summarize, listing.sources) if listing.cached else summarize()
    (count, *chip_counts), summary = counted
    is_last = part.before and not part.after and not count.more  # so its rows are numbered anew from the end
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
    found = as_statement(rows).then(_narrow, listing.select, asked)
    return listing.summary(found if isinstance(rows, Statement) else found.build())


def _count(listing: Listing, asked: Filter, rows: Statement, selections: Sequence[tuple[Chip, Filter]]) -> list[Count]:
    """Count the rows of the list, then those of each chip; in one query, and in none if all is known."""
    known = {selection: chip.count for chip, selection in selections if chip.count is not None}
    counts = {selection: count if isinstance(count, Count) else Count(count) for selection, count in known.items()}
    if listing.count is not None:
        counts[asked] = listing.count
    wanted = [asked, *(selection for _chip, selection in selections)]
    unknown = [selection for selection in dict.fromkeys(wanted) if selection not in counts]
    names = sorted({chip.field for chip, _selection in selections})
    limits = []
    for selection in unknown:
        changes = [
            (name, getattr(selection, name)) for name in names if getattr(selection, name) != getattr(asked, name)
        ]
        limits.append((rows.then(_narrow, listing.select, asked, *changes), MOST_IN_CHIP if changes else MOST))
    counts.update(zip(unknown, count_together(limits), strict=True))
    return [counts[selection] for selection in wanted]


def _link(request: PageRequest, **changes: Any) -> str:
    """Return the current URL with changes, from page one."""
    return change_query(request.GET.copy(), {"after": None, "before": None, **changes})
