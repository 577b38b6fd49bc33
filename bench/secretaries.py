"""Simulate a secretary who signs in and records a theme day, with the requests that a real browser has sent."""

import asyncio
import time
from collections.abc import AsyncIterator, Iterable
from io import BytesIO

from django.conf import settings

from bench import theme_day
from bench.browser_trace import Post, Trace
from bench.users import SIGN_IN, Fields, User

READING = 8  # seconds on a page without a form
AUTOSAVE = ("X-Autosave: 1",)


async def record_theme_day(user: User, trace: Trace, scale: float) -> AsyncIterator[str]:
    """Yield the name of each step when it is done. Pauses are multiplied by `scale`."""
    for_sign_in, for_home, for_form, for_record = trace.static
    await user.open(SIGN_IN, static=for_sign_in)
    yield "opening the sign-in page"
    await user.pause(READING * scale)
    await user.sign_in(settings.DEMO_PASSWORD, for_home)
    yield "signing in, and the home page"
    await user.pause(READING * scale)
    fields = await user.open_record_form(theme_day.FORM, for_form)
    shown_at = time.monotonic()
    inputs = theme_day.list_inputs(user.browser.page, fields["chair"][0])
    yield "opening the form"
    for post in trace.posts:
        await asyncio.sleep(shown_at + post.second * scale - time.monotonic())
        _enter(fields, [entry for entry in inputs if entry.second <= post.second])
        inputs = [entry for entry in inputs if entry.second > post.second]
        with user.tally.counting_failures():  # The form stays usable without them.
            await _send(user, fields, post)
        yield "drafts" if post.is_draft else "previews"
    await asyncio.sleep(shown_at + trace.seconds * scale - time.monotonic())
    _enter(fields, inputs)
    photograph = BytesIO(trace.photograph + user.username.encode())  # Equal files would be stored only once.
    photograph.name = "IMG.jpg"
    await user.submit_record(fields, {"files": photograph}, for_record)
    yield "submitting, and the record's page"


def _enter(fields: Fields, inputs: Iterable[theme_day.Input]) -> None:
    for entry in inputs:
        before = fields.get(entry.name, [])
        if entry.kind == "checkbox":
            fields[entry.name] = [*before, entry.value]
        elif entry.kind == "text":
            fields[entry.name] = ["".join([*before, entry.value])]
        elif entry.kind != "file":
            fields[entry.name] = [entry.value]


async def _send(user: User, fields: Fields, post: Post) -> None:
    """Nobody waits for a draft, so its time does not count."""
    if post.is_draft:
        address = f"/records/drafts/{fields['id'][0]}/"
        await user.browser.fetch(address, fields, AUTOSAVE, files={} if post.is_multipart else None)
    else:
        await user.preview(fields)
