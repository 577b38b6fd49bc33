"""A mail server and a web server on the loopback, and the settings that lead to them."""

from collections.abc import Iterator

import pytest

from tests.domain.notices.sinks import HookSink, MailSink, build_mailers, running


@pytest.fixture
def mail(settings) -> Iterator[MailSink]:
    with running(MailSink()) as sink:
        settings.MAILERS = build_mailers(sink.port)
        settings.DEFAULT_FROM_EMAIL = "taizhang@district.example"
        yield sink


@pytest.fixture
def hook(settings) -> Iterator[HookSink]:
    settings.WEBHOOK_PRIVATE = True
    with running(HookSink()) as sink:
        yield sink
