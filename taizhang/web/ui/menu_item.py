"""The parts of the menu: subjects, their pages, and the conditions under which each is offered."""

from dataclasses import dataclass

from django_stubs_ext import StrPromise

from taizhang.domain.access.roles import Permission


@dataclass(frozen=True, slots=True)
class Offer:
    """A condition under which something is offered: a concern of concerns.py, a permission, both or neither."""

    concern: str = ""
    permission: Permission | None = None
    url: str = ""  # what opens instead of the page itself, such as the form for a first row


@dataclass(frozen=True, slots=True, eq=False)  # comparing fields would translate the labels
class Item:
    """A page of a subject; without a permission everyone may open it."""

    label: StrPromise
    url: str
    icon: str = ""  # of the subject that is made of this page alone
    permission: Permission | None = None
    tab: StrPromise | str = ""  # its name within the subject, if that is not its label
    offers: tuple[Offer, ...] = (Offer(),)  # the first that applies counts; without one the page has no tab
    months: tuple[int, ...] = ()  # the only ones in which it has a tab


@dataclass(frozen=True, slots=True)
class Subject:
    """An entry of the menu. It opens the first of its pages that is offered, and these are its tabs."""

    label: StrPromise
    icon: str
    items: tuple[Item, ...]
    linked: tuple[Item, ...] = ()  # pages without a tab, to which its other pages lead
    offers: tuple[Offer, ...] = (Offer(),)
    phone: bool = False  # in the bar at the foot of a phone
    desk: bool = True  # in the row of a desk, and in the folded menu of a phone

    @classmethod
    def of(cls, item: Item, *, phone: bool = False, desk: bool = True) -> "Subject":
        """Build the subject of a single page."""
        return cls(item.label, item.icon, (item,), phone=phone, desk=desk)
