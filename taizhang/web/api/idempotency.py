"""Apply an API change only once, however often it is sent.

The module also has shared helpers for rows with a date range.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import date
from typing import Any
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
from taizhang.web.api.responses import Created, Items, require_match, require_version
from taizhang.web.api.schemas import Day, Sent
from taizhang.web.orgs.views.posts import get_row_of_organization
from taizhang.web.ui.pages import PageRequest


@contextmanager
def run_once(request: PageRequest, body: Sent) -> Iterator[bool]:
    """Run the block in a transaction, and yield whether the request with the ID `body.id` was already handled.

    Reusing an ID with other content, or as another person, is refused. If the original request had to wait for a second
    person's approval, a repeated request reports this again, because the client may have missed the first response.
    """
    digests = {body.id: hash_request(request, body)}
    waiting_digests = {body.id: hash_request(request, body, waits=True)}
    with transaction.atomic(), collect_waiting() as reports:
        lock_idempotency_keys(digests)
        is_same_by_id = find_idempotency_keys(digests, request.account)
        if is_same_by_id.get(body.id) is False:
            if not find_idempotency_keys(waiting_digests, request.account).get(body.id):
                raise other_content_error()
            report_waiting(body.id)
        if request.decides and body.id not in is_same_by_id:
            require_version(request)
        yield body.id in is_same_by_id
        if body.id not in is_same_by_id:
            save_idempotency_keys(waiting_digests if any(reports.values()) else digests, request.account, request.by.at)


def act_once(request: PageRequest, body: Sent, act: Callable[[], object]) -> bool:
    """Call an action unless this request was handled before, and return whether it was called.

    Use `run_once` instead if the transaction must hold more than one call, or if the action's result is needed.
    """
    with run_once(request, body) as is_repeated:
        if not is_repeated:
            act()
    return not is_repeated


def change_item[T: BaseModel](
    request: PageRequest, body: Sent, *, lock: Callable[[], object], read: Callable[[], T], act: Callable[[], object]
) -> T | Created:
    """Call `act` if the If-Match header names the item that `read` returns, and return the changed item.

    `lock` keeps the item as it is from the comparison on. A repeated request does not call `act` again.
    """
    with run_once(request, body) as is_repeated:
        if not is_repeated:
            lock()
            require_match(request, read())
            act()
        answer = read()
    return answer if is_repeated else Created(answer)


def refuse_used_identifier(rows: QuerySet[Any]) -> None:
    """Refuse a client-chosen ID that is already in use. `rows` is the query for existing rows with that ID."""
    if rows.exists():
        raise other_content_error()


def hash_request(request: PageRequest, body: BaseModel, *, waits: bool = False) -> str:
    """Hash a request's method, path and body, and whether it awaits a second person's approval."""
    content = f"{request.method} {request.path}\n{body.model_dump_json(exclude_unset=True)}".encode(
        "utf-8", "backslashreplace"
    )
    return hash_instruction(content + b"\nwaits" if waits else content)


class Dated(Schema):
    """An item that is valid from a first day to a last day."""

    id: UUID
    starts_on: date
    ends_on: date | None = Field(description="The last day, or null if no end is set")


def dated_fields(row: Any) -> dict[str, Any]:
    """Return the values of the `Dated` schema for `row`: its ID, first day and last day."""
    return {"id": row.pk, "starts_on": row.starts_on, "ends_on": row.ends_on}


class EndSent(Sent):
    """A request to end a dated item, with the day from which it no longer applies."""

    on: Day


def add_dated[T](
    request: PageRequest, body: Sent, read_items: Callable[[], Items[T]], act: Callable[[], object]
) -> Items[T] | Created:
    """Call `act` unless the request is a repetition, and return the resulting list from `read_items()`.

    The list is wrapped in `Created` the first time.
    """
    with run_once(request, body) as is_repeated:
        if not is_repeated:
            act()
        answer = read_items()
    return answer if is_repeated else Created(answer)


def change_dated[T](
    request: PageRequest,
    body: Sent,
    rows: QuerySet[Any],
    read_items: Callable[[], Items[T]],
    act: Callable[[Any], object],
) -> Items[T] | Created:
    """Apply the change `act` to the single row in `rows`, and return the updated list from `read_items()`.

    The If-Match header must match the ETag of that list. A repeated request does not call `act` again.
    """

    def change() -> None:
        # The row stays locked while the ETag is compared.
        row = get_row_of_organization(rows.select_for_update(of=("self",)))
        require_match(request, read_items())
        act(row)

    return add_dated(request, body, read_items, change)
