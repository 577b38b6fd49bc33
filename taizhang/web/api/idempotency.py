"""Make a change once, however often it is sent; also for what holds from one day to another."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import date
from typing import Any, TypeVar
from uuid import UUID

from django.db import transaction
from django.db.models import QuerySet
from ninja import Schema
from pydantic import BaseModel, Field

from taizhang.core.waiting_requests import collect_waiting, report_waiting
from taizhang.domain.access.actions.keys import (
    find_idempotency_keys,
    lock_idempotency_keys,
    other_content_error,
    save_idempotency_keys,
)
from taizhang.domain.access.instruction_hashes import hash_instruction
from taizhang.web.api.responses import Created, Items, require_match
from taizhang.web.api.schemas import Day, Sent
from taizhang.web.orgs.views.posts import get_row_of_organization
from taizhang.web.ui.pages import PageRequest

T = TypeVar("T")


@contextmanager
def run_once(request: PageRequest, body: Sent) -> Iterator[bool]:
    """Run a change in one transaction; yield whether it was done before under this identifier.

    The same identifier with other content, or from another person, is refused. The stored hash also says whether the
    request had to wait for a second person, so that a program which has missed the first answer is warned too.
    """
    digests = {body.id: hash_request(request, body)}
    waiting_digests = {body.id: hash_request(request, body, waits=True)}
    with transaction.atomic(), collect_waiting() as reports:
        lock_idempotency_keys(digests)
        found = find_idempotency_keys(digests, request.account)
        if found.get(body.id) is False:
            if not find_idempotency_keys(waiting_digests, request.account).get(body.id):
                raise other_content_error()
            report_waiting(body.id)
        yield body.id in found
        if body.id not in found:
            save_idempotency_keys(waiting_digests if any(reports.values()) else digests, request.account, request.by.at)


def act_once(request: PageRequest, body: Sent, act: Callable[[], object]) -> bool:
    """Call an action unless this request was handled before, and return whether it was called.

    Use `run_once` instead if the transaction must hold more than one call, or if the action's result is needed.
    """
    with run_once(request, body) as is_repeated:
        if not is_repeated:
            act()
    return not is_repeated


def refuse_used_identifier(rows: "QuerySet[Any]") -> None:
    """Refuse an identifier under which something is there already that this program did not make."""
    if rows.exists():
        raise other_content_error()


def hash_request(request: PageRequest, body: BaseModel, *, waits: bool = False) -> str:
    """Hash the address and content of a request, and whether it waits for a second person."""
    content = f"{request.method} {request.path}\n{body.model_dump_json(exclude_unset=True)}".encode(
        "utf-8", "backslashreplace"
    )
    return hash_instruction(content + b"\nwaits" if waits else content)


class Dated(Schema):
    """Something that holds from a day to a day."""

    id: UUID
    starts_on: date
    ends_on: date | None = Field(description="The last day; null until further notice")


def dated_fields(row: Any) -> dict[str, Any]:
    """Return the fields common to such rows."""
    return {"id": row.pk, "starts_on": row.starts_on, "ends_on": row.ends_on}


class EndSent(Sent):
    """From which day on something holds no longer."""

    on: Day


def add_dated(
    request: PageRequest, body: Sent, tell: Callable[[], Items[T]], act: Callable[[], object]
) -> Items[T] | Created:
    """Add something; the answer is all that there is then."""
    with run_once(request, body) as before:
        if not before:
            act()
        answer = tell()
    return answer if before else Created(answer)


def change_dated(
    request: PageRequest, body: Sent, rows: QuerySet[Any], tell: Callable[[], Items[T]], act: Callable[[Any], object]
) -> Items[T] | Created:
    """Change one of the rows if the list of all of them is still as it was read."""

    def change() -> None:
        found = get_row_of_organization(rows.select_for_update(of=("self",)))  # locked while it is compared
        require_match(request, tell())
        act(found)

    return add_dated(request, body, tell, change)
