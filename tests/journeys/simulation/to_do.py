"""Require that a user finds the work which an event does on their to-do page."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from uuid import UUID

from django.test import RequestFactory

from taizhang.core.cache import request_cache
from taizhang.domain.access.models import Account
from taizhang.web.additions import ToDo
from taizhang.web.home.inbox import read_inbox
from taizhang.web.inbox.rows import split_page
from taizhang.web.ui.desk import desks
from taizhang.web.ui.pages import Gate, prepare_request
from tests.journeys.simulation.users import User

ALL_LINES = slice(0, 10_000)


@contextmanager
def from_to_do_page(user: User, *subject: UUID, has_next_step: bool = False, beside: int = 0) -> Iterator[User]:
    """If the block's decision succeeds, its subject must have had one line before, and none afterwards.

    `subject` has the identifiers by which a line may name it. With `has_next_step`, another line may replace it.
    `beside` counts the lines of other work on the same subject, which stay.
    """
    before = [line.what for line in list_lines(user, subject)]
    yield user
    after = [line.what for line in list_lines(user, subject)]
    is_gone = len(after) == beside or (has_next_step and after != before and len(after) == 1)
    lines = f"{user.account} had the lines {before} for {subject}, and now has {after}."
    assert len(before) == beside + 1 and is_gone, lines


@request_cache()
def list_lines(user: User, subject: Collection[UUID]) -> list[ToDo]:
    """List the lines of a user's own work that lead to a row, or whose decision covers it."""
    sent = RequestFactory().get("/inbox/")
    sent.user = Account.objects.get(pk=user.account.pk)
    request = prepare_request(sent, Gate())
    found = []
    for line in split_page(request, read_inbox(request, desks(request)).work, ALL_LINES):
        decision = line.decide(request) if line.decide else None
        form = decision.form if decision else None
        listed = [record.pk for record in form.fields.context.get("records", ())] if form and form.fields else []
        text = f"{line.url} {line.action_url} {line.about} {listed} {form and form.url} {decision and decision.parts}"
        if any(str(key) in text for key in subject):
            found.append(line)
    return found
