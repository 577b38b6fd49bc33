"""What describes a kind of subject, and a register, whose history may be read."""

from collections.abc import Callable
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet
from django_stubs_ext import StrPromise

from taizhang.domain.access.roles import Permission as P
from taizhang.web.ui.pages import PageRequest

# A module registers here, by kind, the lookup of a page that refuses more than what is out of scope.
PAGE_LOOKUPS: dict[str, Callable[[PageRequest, UUID], object]] = {}


class SubjectKind(NamedTuple):
    """A kind of record whose history may be read."""

    permission: P
    url: str = ""  # its own page, with {key}
    model: str = ""  # "duties.Duty": its rows have a history though nothing was done to them one by one
    of: str = ""  # "duty_id": its history is that of the record in this column
    whole: bool = False  # it belongs to no organisation: holding the permission anywhere is enough
    own: str = ""  # "person_id": whom this column names sees it too
    dated: bool = False  # its own page can be looked at as of a day
    seen: Callable[[PageRequest], QuerySet[Any]] | None = None  # its page's own rows, where reach is not all of it


class Register(NamedTuple):
    """Data of the whole district, whose acts name no single row."""

    permission: P
    verbs: tuple[str, ...]
    label: StrPromise
    url: str
