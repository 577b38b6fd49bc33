"""Filters of lists as values: read from the address, applied to rows, shown as chips; and rows that were ticked."""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import Field, dataclass, field, fields
from datetime import date
from enum import Enum
from functools import lru_cache, reduce
from types import UnionType
from typing import Any, Self, TypeVar, Union, get_args, get_origin, get_type_hints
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

T = TypeVar("T")
Rows = TypeVar("Rows", bound=QuerySet[Any])
Options = Sequence[tuple[str, Any]]


LARGEST = 9_999
_NUMBER = re.compile(r"(\d{4})-(\d{1,6})")
MOST = 500  # in one act, so that its preview can be read and its trace stays legible


@dataclass(frozen=True, slots=True)
class Condition:
    """How one field of a filter is labelled, drawn and applied (a lookup, or a function of rows and value)."""

    label: StrPromise | str
    apply: Callable[[Any, Any], Any] | str
    type: str = "select"  # as kit/filter.html draws it; "carried" is no condition to the reader
    options: Callable[[], Options] | Options = ()
    front: bool = False  # it chooses which list this is, as a period does, so even a short list shows it


def condition(
    label: StrPromise | str,
    apply: Callable[[Any, Any], Any] | str,
    *,
    default: T,
    type: str = "select",
    options: Callable[[], Options] | Options = (),
    front: bool = False,
) -> T:
    """Declare a field of a Filter; while it equals its default it is not applied."""
    declared = {"condition": Condition(label, apply, type, options, front)}
    return field(default=default, metadata=declared)


def applied_by_view(rows: Rows, _value: Any) -> Rows:
    """Keep the rows: the view applies this condition, as it depends on the day or the user."""
    return rows


def search_organizations(rows: Rows, words: str) -> Rows:
    """Keep the placed rows whose organisation has these words in its name, pinyin or code."""
    return rows.filter(matches_words(words, "org_place__search"))


def match_number(said: str) -> Q | None:
    """Match a number such as "2018-0007" by year and serial; None for any other text."""
    number = _NUMBER.fullmatch(said.strip())
    return Q(year=int(number[1]), serial=int(number[2])) if number else None


@dataclass(frozen=True)
class Filter:
    """Conditions from the address; subclasses are frozen dataclasses whose fields are condition(…)."""

    sort: str = ""
    columns: str = ""  # the columns chosen, "name,due_on"; boxes ticked in a form come one by one

    @classmethod
    def from_query(cls, query: QueryDict) -> Self:
        """Read the filter from a query string; a value that cannot be read is refused."""
        hints = _read_hints(cls)  # type: ignore[arg-type]  # a class is hashable
        values = {one.name: [text for text in query.getlist(one.name) if text] for one in fields(cls)}
        values["columns"] = [",".join(values["columns"])] if values["columns"] else []
        return cls(**{name: _read(hints[name], texts) for name, texts in values.items() if texts})

    def apply(self, rows: Rows) -> Rows:
        """Return the rows that meet every condition that is set."""
        return reduce(_applied, ((one, value) for one, _name, value in self.set()), rows)

    def set(self) -> Iterator[tuple[Condition, str, Any]]:
        """Return the active conditions, with their names and values."""
        for filter_field in fields(self):
            value = getattr(self, filter_field.name)
            if "condition" in filter_field.metadata and value != filter_field.default:
                yield filter_field.metadata["condition"], filter_field.name, value

    def query_string(self, **changes: Any) -> str:
        """Return the filter as "?a=1&b=2", with changes; None removes a condition; "?" when none is set."""
        query = {}
        declared = fields(self)
        for filter_field in declared:
            value = changes.get(filter_field.name, getattr(self, filter_field.name))
            if value is not None and value != filter_field.default:
                query[filter_field.name] = write_value(value)
        for name in changes.keys() - {one.name for one in declared}:
            query[name] = write_value(changes[name])
        return "?" + urlencode(query, doseq=True)

    @classmethod
    def carried(cls, query: QueryDict) -> str:
        """Return a URL's conditions as the end of another, such as that of an action on the rows; "" without any."""
        return cls.from_query(query).query_string().removesuffix("?")

    def fields(self, **options: Options) -> list[dict[str, Any]]:
        """Return the data of kit/filter.html: name, label, type, value, options; `options` sets a field's choices."""
        return [self._drawn(one, options.get(one.name)) for one in fields(self) if "condition" in one.metadata]

    def conditions(self, **options: Options) -> list[tuple[str, str]]:
        """Return the active conditions as text, for the chips and the heading of what is printed."""
        found = [one for one in self.fields(**options) if one["value"] != "" and one["type"] != "carried"]
        return [(str(one["label"]), _chosen(one)) for one in found]

    def choices_of(self, name: str) -> list[tuple[Any, Any]]:
        """Return the values that a condition offers by itself, with their labels; a box to tick offers True."""
        declared: Condition = next(field for field in fields(self) if field.name == name).metadata["condition"]
        if declared.type == "checkbox":
            return [(True, declared.label)]
        hint = _read_hints(type(self))[name]  # type: ignore[arg-type]  # a class is hashable
        options = declared.options() if callable(declared.options) else declared.options
        return [(_read(hint, write_value(code)), label) for code, label in options]

    def _drawn(self, filter_field: Field[Any], options: Options | None) -> dict[str, Any]:
        declared: Condition = filter_field.metadata["condition"]
        chosen = options if options is not None else declared.options
        choices = chosen() if callable(chosen) else chosen
        value = getattr(self, filter_field.name)
        shown = "" if value == filter_field.default else (write_value(value) or [""])[0]
        if declared.type == "select" and not any(code == "" for code, _label in choices):
            choices = [("", "—"), *choices]  # a field with a meaning when nothing is chosen labels it itself
        return {
            "name": filter_field.name,
            "label": declared.label,
            "type": declared.type,
            "value": shown,
            "options": list(choices),
            "front": declared.front,
            # Such a value has no words.
            "is_opaque": declared.type == "hidden" and isinstance(value, UUID | bool) and not choices,
        }


@find_shape.register
def _keep_unfiltered(chosen: Filter, _parameters: Parameters) -> Filter:
    """Prepare a list only as it first opens: each search would be a statement of its own."""
    if chosen.sort or chosen.columns or any(declared.type != "carried" for declared, _name, _value in chosen.set()):
        raise NotPreparable(chosen)
    return chosen


@lru_cache(maxsize=256)
def _read_hints(filter_class: type) -> dict[str, Any]:
    return get_type_hints(filter_class)


def _chosen(drawn: dict[str, Any]) -> str:
    """Return what a condition says, by the label of its choice if it has some."""
    if drawn["type"] == "checkbox" or drawn["is_opaque"]:
        return ""
    labels = (str(label) for value, label in drawn["options"] if str(value) == str(drawn["value"]))
    return next(labels, format_days_in(str(drawn["value"])))


def _applied(rows: Any, pair: tuple[Condition, Any]) -> Any:
    declared, value = pair
    if callable(declared.apply):
        return declared.apply(rows, value)
    lookup = f"{declared.apply}__in" if isinstance(value, tuple) else declared.apply
    return rows.filter(**{lookup: value})


def _read(hint: Any, texts: list[str]) -> Any:
    """Parse the value of a field from the texts of the URL, by the field's type."""
    kind = _plain(hint)
    if get_origin(kind) is tuple:
        return tuple(_one(get_args(kind)[0], text) for text in texts)
    return _one(kind, texts[-1])


def _plain(hint: Any) -> Any:
    """X of "X | None"."""
    if get_origin(hint) in (Union, UnionType):
        return next(arm for arm in get_args(hint) if arm is not type(None))
    return hint


def _one(kind: Any, text: str) -> Any:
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
    """Parse a year or a count of days: no other numbers are used, and no calendar can handle larger ones."""
    number = int(text)
    if abs(number) > LARGEST:
        raise ValueError(text)
    return number


def write_value(value: Any) -> list[str]:
    """Return a value as it stands in an address."""
    if isinstance(value, tuple):
        return [text for one in value for text in write_value(one)]
    if isinstance(value, bool):
        return ["1"] if value else ["0"]
    if isinstance(value, Enum):
        return [str(value.value)]
    return [value.isoformat() if isinstance(value, date) else str(value)]


@dataclass(frozen=True, slots=True)
class Selection:
    """Which rows of a list are meant: some by their identifiers, or all that its filter leaves (`?all=1`)."""

    keys: tuple[UUID, ...] = ()
    everything: bool = False

    @classmethod
    def of(cls, given: QueryDict) -> Self:
        """Return what was ticked: `id` for each row, `all` for every row of the filter in the same URL."""
        return cls(tuple(dict.fromkeys(read_identifiers(given.getlist("id")))), given.get("all") == "1")

    def __bool__(self) -> bool:
        return bool(self.keys) or self.everything

    def narrow(self, rows: Rows, field: str = "pk") -> Rows:
        """Return the selected rows; without a selection, all."""
        return rows if self.everything or not self.keys else rows.filter(**{f"{field}__in": self.keys})

    def rows(self, rows: Rows, field: str = "pk", most: int = MOST) -> Rows:
        """Return the rows selected, for an action: refuse none, or more than can be looked through at once."""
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
    """Return the identifiers that were sent; skip invalid ones."""
    for text in texts:
        try:
            yield UUID(text)
        except ValueError:
            continue
