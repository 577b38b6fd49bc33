"""The parts of the demo's story: a step, the scene in which a person takes it, and the banner that shows it."""

from collections.abc import Sequence
from typing import NamedTuple

from django_stubs_ext import StrPromise

from taizhang.domain.access.roles import Role
from taizhang.web.access.demo_people import DemoPerson


class Link(NamedTuple):
    """A further page of a step."""

    label: StrPromise
    address: str


class Step(NamedTuple):
    """What one person does. An address can name the `branch`, the `district` and the `year`."""

    role: Role
    title: StrPromise
    instruction: StrPromise
    address: str
    links: Sequence[Link] = ()
    colleague: int = 0  # the position among the people with the role; nobody confirms their own step


class Scene(NamedTuple):
    """A step with its number, its person and its complete addresses."""

    number: int
    person: DemoPerson
    step: Step


class Banner(NamedTuple):
    """The present scene among its neighbours."""

    previous: Scene | None
    present: Scene
    following: Scene | None
    total: int
