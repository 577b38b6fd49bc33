"""Read the small things of which every part of a definition file consists: names, labels, yes or no, numbers."""

from collections.abc import Collection
from decimal import Decimal, InvalidOperation

from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.kernel.errors import N_


def list_entries(place: Cursor) -> list[Cursor]:
    """Return the places under a mapping with free keys; none where it was left out."""
    return list(place.entries().values()) if place.given else []


def read_code_of(place: Cursor) -> str:
    """Return the key under which something stands; note one that formulas cannot name."""
    code = place.path.rpartition(".")[2]
    if not code.isidentifier() or not code.isascii():
        rule = N_("“{name}” cannot be used as a name.")
        place.problem(rule, N_("Use lower-case letters, digits and underscores."), code="name", name=code)
    return code


def read_label(place: Cursor, longest: int = 200, beside: Collection[str] = ()) -> Wording:
    """Read a text in Chinese and, where there is one, in English; other keys may stand `beside` these."""
    place.keys("zh", optional=("en", *beside))
    zh = place.at("zh").text(longest)
    return Wording(zh, place.at("en").text(longest) if place.at("en").given else zh)


def read_optional_label(place: Cursor, longest: int) -> Wording | None:
    """Read a text that may be left out."""
    return read_label(place, longest) if place.given else None


def read_flag(place: Cursor) -> bool:
    """Read yes or no; what was left out is no."""
    return place.given and place.flag()


def read_decimal(place: Cursor) -> Decimal:
    """Read a number that may have decimals."""
    try:
        return Decimal(str(place.plain()))
    except InvalidOperation:
        place.problem(N_("This must be a number."), N_("Write it as 0.75."), code="number")
        return Decimal(0)
