"""What is said of an administrator's task."""

from typing import NamedTuple

from django_stubs_ext import StrPromise

from taizhang.domain.access.roles import Role


class TaskText(NamedTuple):
    """Who does a task, what it is called, and where its list is."""

    role: Role
    title: StrPromise
    sentence: StrPromise  # for a `count` of those who wait
    note: StrPromise
    button: StrPromise
    button_for_all: StrPromise
    url: StrPromise
