"""Declarative filters for lists, read from the URL and applied to querysets, and the selection of ticked rows.

A list declares its filter as a dataclass, in which each field is one query parameter:

    @dataclass(frozen=True)
    class ReportFilter(Filter):
        year: int = condition(_("Year"), "year", default=0, type="number")

`from_query` parses each parameter by the field's type hint, so `?year=2018` gives `year=2018`. `apply` then runs the
condition of every field that differs from its default, here `rows.filter(year=2018)`. `query_string` writes the filter
back into a URL, and `fields` describes it to the template. A field typed as a tuple takes several values.

Inside `Filter`, the bare name `fields` is the function of `dataclasses`, and `self.fields` is the method.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import Field, dataclass, field, fields
from datetime import date
from enum import Enum
from functools import lru_cache, reduce
from types import UnionType
from typing import Any, Self, Union, get_args, get_origin, get_type_hints
from urllib.parse import urlencode
from uuid import UUID

from django.db.models import Q, QuerySet
from django.http import QueryDict
from django_stubs_ext import StrPromise

from taizhang.core.statements.arguments import NotPreparable, Parameters, find_shape
from taizhang.domain.orgs.search import matches_words
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period
from taizhang.web.ui.formats import format_days_in

Options = Sequence[tuple[str, Any]]


LARGEST = 9_999  # The largest integer that a filter accepts.
_NUMBER = re.compile(r"(\d{4})-(\d{1,6})")
MOST = 500  # The most rows in one bulk action, so that its preview and its audit entry stay readable.


@dataclass(frozen=True, slots=True)
class Condition:
    """The declaration of one filter field: its label, its widget, and how it is applied.

    `apply` is an ORM lookup, or a function of the rows and the value.
    """

    label: StrPromise | str
    apply: Callable[[Any, Any], Any] | str
    # The widget in kit/filter.html. A "carried" field is only passed along in URLs, and is not shown as a condition.
    type: str = "select"
    options: Callable[[], Options] | Options = ()
    front: bool = False  # The field defines which list this is, as a period does, so even a short list shows it.


def condition[T](
    label: StrPromise | str,
    apply: Callable[[Any, Any], Any] | str,
    *,
    default: T,
    type: str = "select",
    options: Callable[[], Options] | Options = (),
    front: bool = False,
) -> T:
    """Declare a field of a `Filter` dataclass. It is applied only when its value differs from `default`."""
    declared = {"condition": Condition(label, apply, type, options, front)}
    return field(default=default, metadata=declared)


def applied_by_view[Rows: QuerySet[Any]](rows: Rows, _value: Any) -> Rows:
    """Return `rows` unchanged. This is the `apply` of a filter field that the view applies itself."""
    return rows


def search_organizations[Rows: QuerySet[Any]](rows: Rows, words: str) -> Rows:
    """Filter `rows` to those whose organisation has `words` in its name, pinyin or code.

    `rows` must be annotated with their organisation's placement, as by `placed()`.
    """
    return rows.filter(matches_words(words, "org_place__search"))


def match_number(text: str) -> Q | None:
    """Return a condition on `year` and `serial` for a number such as "2018-0007", or None for any other text."""
    number = _NUMBER.fullmatch(text.strip())
    return Q(year=int(number[1]), serial=int(number[2])) if number else None


@dataclass(frozen=True)
class Filter:
    """The base of list filters, which are read from the query string and applied to a queryset.

    A subclass is a frozen dataclass whose fields are declared with `condition`.
    """

    sort: str = ""
    # The keys of the chosen columns, such as "name,due_on". A form's checkboxes send them separately.
    columns: str = ""

    @classmethod
    def from_query(cls, query: QueryDict) -> Self:
        """Build the filter from a query string, and refuse a value that cannot be parsed."""
        hints = _read_hints(cls)  # type: ignore[arg-type]  # a class is hashable
        values = {item.name: [text for text in query.getlist(item.name) if text] for item in fields(cls)}
        values["columns"] = [",".join(values["columns"])] if values["columns"] else []
        return cls(**{name: _read(hints[name], texts) for name, texts in values.items() if texts})

    def apply[Rows: QuerySet[Any]](self, rows: Rows) -> Rows:
        """Return the rows that meet every condition that is set."""
        return reduce(_applied, ((item, value) for item, _name, value in self.set()), rows)

    def set(self) -> Iterator[tuple[Condition, str, Any]]:
        """Yield the `Condition`, name and value of each field that differs from its default."""
        for filter_field in fields(self):
            value = getattr(self, filter_field.name)
            if "condition" in filter_field.metadata and value != filter_field.default:
                yield filter_field.metadata["condition"], filter_field.name, value

    def query_string(self, **changes: Any) -> str:
        """Return the filter as "?a=1&b=2" with `changes` applied, or "?" if nothing is set.

        None removes a declared field. A name that the filter does not declare is added as a further parameter.
        """
        query = {}
        declared = fields(self)
        for filter_field in declared:
            value = changes.get(filter_field.name, getattr(self, filter_field.name))
            if value is not None and value != filter_field.default:
                query[filter_field.name] = write_value(value)
        for name in changes.keys() - {item.name for item in declared}:
            query[name] = write_value(changes[name])
        return "?" + urlencode(query, doseq=True)

    @classmethod
    def carried(cls, query: QueryDict) -> str:
        """Return the filter in `query` as a query string to append to another URL, or "" if no condition is set."""
        return cls.from_query(query).query_string().removesuffix("?")

    def fields(self, **options: Options) -> list[dict[str, Any]]:
        """Return a dict for each filter field, for kit/filter.html. `options` overrides the choices of fields."""
        return [self._drawn(item, options.get(item.name)) for item in fields(self) if "condition" in item.metadata]

    def conditions(self, **options: Options) -> list[tuple[str, str]]:
        """Return the label and display value of each active condition, for example for a printout's heading."""
        active = [item for item in self.fields(**options) if item["value"] != "" and item["type"] != "carried"]
        return [(str(item["label"]), _chosen(item)) for item in active]

    def choices_of(self, name: str) -> list[tuple[Any, Any]]:
        """Return the values and labels of the options that the field `name` declares. A checkbox offers True."""
        declared: Condition = next(field for field in fields(self) if field.name == name).metadata["condition"]
        if declared.type == "checkbox":
            return [(True, declared.label)]
        hint = _read_hints(type(self))[name]  # type: ignore[arg-type]  # a class is hashable
        options = declared.options() if callable(declared.options) else declared.options
        return [(_read(hint, write_value(code)), label) for code, label in options]

    def _drawn(self, filter_field: Field[Any], options: Options | None) -> dict[str, Any]:
        """Describe one filter field to the template, with `options` in place of its declared choices unless None."""
        declared: Condition = filter_field.metadata["condition"]
        chosen = options if options is not None else declared.options
        choices = chosen() if callable(chosen) else chosen
        value = getattr(self, filter_field.name)
        shown = "" if value == filter_field.default else (write_value(value) or [""])[0]
        if declared.type == "select" and not any(code == "" for code, _label in choices):
            choices = [("", "—"), *choices]  # A field whose empty value has a meaning supplies its own label for it.
        return {
            "name": filter_field.name,
            "label": declared.label,
            "type": declared.type,
            "value": shown,
            "options": list(choices),
            "front": declared.front,
            # Such a value has no label to show.
            "is_opaque": declared.type == "hidden" and isinstance(value, UUID | bool) and not choices,
        }


@find_shape.register
def _keep_unfiltered(chosen: Filter, _parameters: Parameters) -> Filter:
    """Return the filter `chosen` as a prepared statement's argument, or raise `NotPreparable` if it is in use.

    Only unfiltered lists are prepared, because each different search would need its own statement.
    """
    if chosen.sort or chosen.columns or any(declared.type != "carried" for declared, _name, _value in chosen.set()):
        raise NotPreparable(chosen)
    return chosen


@lru_cache(maxsize=256)
def _read_hints(filter_class: type) -> dict[str, Any]:
    return get_type_hints(filter_class)


def _chosen(drawn: dict[str, Any]) -> str:
    """Return the display value of an active filter field, which is the label of its option if it has one."""
    if drawn["type"] == "checkbox" or drawn["is_opaque"]:
        return ""
    labels = (str(label) for value, label in drawn["options"] if str(value) == str(drawn["value"]))
    return next(labels, format_days_in(str(drawn["value"])))


def _applied(rows: Any, pair: tuple[Condition, Any]) -> Any:
    """Apply one pair of condition and value to `rows`. With an ORM lookup, a tuple matches any of its items."""
    declared, value = pair
    if callable(declared.apply):
        return declared.apply(rows, value)
    lookup = f"{declared.apply}__in" if isinstance(value, tuple) else declared.apply
    return rows.filter(**{lookup: value})


def _read(hint: Any, texts: list[str]) -> Any:
    """Parse a filter field's value from the `texts` in the query string, according to the type `hint`."""
    kind = _plain(hint)
    if get_origin(kind) is tuple:
        return tuple(_one(get_args(kind)[0], text) for text in texts)
    return _one(kind, texts[-1])


def _plain(hint: Any) -> Any:
    """Return `X` for the type `X | None`, and any other type unchanged."""
    if get_origin(hint) in (Union, UnionType):
        return next(arm for arm in get_args(hint) if arm is not type(None))
    return hint


def _one(kind: Any, text: str) -> Any:
    """Parse `text` as the type `kind`, or refuse. A type without a reader, such as UUID, is called with the text."""
    readers: dict[Any, Callable[[str], Any]] = {
        str: str.strip,
        int: _number,
        bool: lambda word: word not in {"0", "false", "no"},
        date: date.fromisoformat,
        Period: read_period,
    }
    read = readers.get(kind, kind)
    try:
        return read(text)
    except (ValueError, Refused) as unreadable:
        raise Refused(
            N_("“{text}” in the address of this page cannot be recognised."),
            N_("Remove that filter, or choose it again from the list."),
            code="web.filter",
            text=text,
        ) from unreadable


def _number(text: str) -> int:
    """Parse an integer filter value, which is always a year or a number of days and so has at most four digits."""
    number = int(text)
    if abs(number) > LARGEST:
        raise ValueError(text)
    return number


def write_value(value: Any) -> list[str]:
    """Convert a filter value to the list of strings that represents it in a query string."""
    if isinstance(value, tuple):
        return [text for item in value for text in write_value(item)]
    if isinstance(value, bool):
        return ["1"] if value else ["0"]
    if isinstance(value, Enum):
        return [str(value.value)]
    return [value.isoformat() if isinstance(value, date) else str(value)]


@dataclass(frozen=True, slots=True)
class Selection:
    """The rows of a list that the user ticked: some by their IDs, or all that match its filter (`?all=1`)."""

    keys: tuple[UUID, ...] = ()
    everything: bool = False

    @classmethod
    def of(cls, given: QueryDict) -> Self:
        """Read the selection from request data: `id` for each ticked row, or `all=1` for all filtered rows."""
        return cls(tuple(dict.fromkeys(read_identifiers(given.getlist("id")))), given.get("all") == "1")

    def __bool__(self) -> bool:
        return bool(self.keys) or self.everything

    def narrow[Rows: QuerySet[Any]](self, rows: Rows, field: str = "pk") -> Rows:
        """Filter `rows` to the ticked ones. If nothing is ticked, return all."""
        return rows if self.everything or not self.keys else rows.filter(**{f"{field}__in": self.keys})

    def rows[Rows: QuerySet[Any]](self, rows: Rows, field: str = "pk", most: int = MOST) -> Rows:
        """Return the ticked `rows` for a bulk action. Refuse if there are none, or more than `most`."""
        if not self:
            raise Refused(
                N_("You have not selected any rows."), N_("Tick some rows in the list."), code="web.nothing-chosen"
            )
        chosen = self.narrow(rows, field)
        count = chosen.order_by().values("pk")[: most + 1].count()
        if count > most:
            raise Refused(
                N_("You selected more than {most} rows; that is too many to check at once."),
                N_("Narrow the list, for example to one street or one month, and choose again."),
                code="web.too-many-chosen",
                most=most,
            )
        return chosen


def read_identifiers(texts: Iterable[str]) -> Iterable[UUID]:
    """Yield the UUIDs among `texts`, skipping invalid ones."""
    for text in texts:
        try:
            yield UUID(text)
        except ValueError:
            continue
