"""Tell an entry that is sent twice from one that differs from the row which it turns out to concern."""

from collections.abc import Mapping
from dataclasses import fields
from typing import Any, TypeVar

from taizhang.kernel.errors import N_, Refused

Row = TypeVar("Row")
SAVED_ALREADY = "entries.saved-already"


def require_same(
    row: Row, entry: Any, *, code: str = SAVED_ALREADY, refusal: Refused | None = None, **stored: Any
) -> Row:
    """Return an existing row if it has all values of an entry; otherwise refuse, because they would be dropped.

    The entry is a dataclass or a mapping. Each value is compared with the row's attribute of its name, unless `stored`
    gives what the row has in its place. A double click passes; a form that was changed after going back does not.
    A `refusal` takes the place of the general one.
    """
    sent = entry if isinstance(entry, Mapping) else read_fields(entry)
    for name, value in sent.items():
        if _normalize(value) != _normalize(stored[name] if name in stored else getattr(row, name)):
            raise refusal or build_saved_refusal(code)
    return row


def read_fields(entry: Any) -> dict[str, Any]:
    """Return the values of a dataclass by name; unlike `asdict`, without copying or converting them."""
    return {item.name: getattr(entry, item.name) for item in fields(entry)}


def build_saved_refusal(code: str = SAVED_ALREADY) -> Refused:
    """Build the refusal of an entry whose row exists with other values."""
    return Refused(
        N_("This has already been saved with other content, so what you entered now has not been stored."),
        N_("Open the saved entry to correct it. For a further entry, open a new form."),
        code=code,
    )


def _normalize(value: Any) -> Any:
    """Return a value without what storing it may change: spaces, empty lines, and the type and order of a list."""
    if isinstance(value, str):
        return " ".join(value.split())
    if isinstance(value, Mapping):
        return frozenset((key, _normalize(part)) for key, part in value.items())
    if isinstance(value, list | tuple | set | frozenset):
        return frozenset(map(_normalize, value)) - {""}
    return value
