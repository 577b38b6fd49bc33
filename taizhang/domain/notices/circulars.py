"""Check circulars, find their recipients, and calculate what reading them costs."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import UUID

from taizhang.domain.access.models import Account
from taizhang.domain.notices.models import Circular
from taizhang.domain.notices.models.notice import Weight
from taizhang.domain.orgs.kinds import Category, PostKind
from taizhang.domain.orgs.kinds import Kind as Form
from taizhang.domain.orgs.models import Organization, Placement, Post
from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.text import prose

# In characters, as set by the rules on reducing the burden on the grassroots (2024).
LENGTH_LIMITS = {Weight.SINGLE: 4000, Weight.OVERALL: 5000}


@dataclass(frozen=True, slots=True)
class ReadingCost:
    """The reading effort that a circular causes: the organisations and people it reaches, and the minutes for each."""

    organizations: int
    people: int
    minutes_each: int

    @property
    def minutes(self) -> int:
        """The total reading time of all recipients."""
        return self.people * self.minutes_each


@dataclass(frozen=True, slots=True)
class Audience:
    """The recipients of a circular: the holders of `posts` in organisations of the given kinds and categories.

    Empty `kinds` or `categories` mean all.
    """

    kinds: tuple[Form, ...] = ()
    categories: tuple[Category, ...] = ()
    posts: tuple[PostKind, ...] = (PostKind.SECRETARY,)

    def kept(self) -> dict[str, list[str]]:
        """Return the audience as the JSON value that `Circular.audience` stores."""
        return {
            "kinds": [kind.value for kind in self.kinds],
            "categories": [category.value for category in self.categories],
            "posts": [post.value for post in self.posts],
        }

    @classmethod
    def of(cls, kept: Mapping[str, Iterable[str]]) -> Audience:
        """Build an `Audience` from the JSON value that `Circular.audience` stores."""
        return cls(
            tuple(Form(value) for value in kept.get("kinds", ())),
            tuple(Category(value) for value in kept.get("categories", ())),
            tuple(PostKind(value) for value in kept.get("posts", ())),
        )


@dataclass(frozen=True, slots=True)
class CircularEntry:
    """The input for sending a circular. The sender creates `id`, so that sending twice is harmless."""

    id: UUID
    organization: Organization
    title: str
    text: str
    audience: Audience
    weight: Weight = Weight.SINGLE
    link: str = ""
    covers: bool = False


def calculate_reading_cost(text: str, reached: dict[UUID, list[UUID]]) -> ReadingCost:
    """Calculate the effort of reading the circular `text`.

    `reached` maps organisation IDs to the IDs of the recipients there. Each person counts once.
    """
    people = {person for recipients in reached.values() for person in recipients}
    return ReadingCost(len(reached), len(people), prose.reading_minutes(text))


def check_demands(text: str) -> None:
    """Refuse a circular's text if it makes a demand that the rules on reducing grassroots workload forbid."""
    for passage in prose.find_demands(text):
        if passage.demand.forbidden:
            raise Refused(
                N_("“{words}”: {says} ({document})"),
                N_("Remove this requirement. You can view recorded work in the ledger."),
                code=f"notices.demand-{passage.demand.code}",
                words=passage.words,
                says=Word(passage.demand.says),
                document=Word(passage.demand.document),
            )


def count_issued(organization_id: UUID, moment: datetime) -> tuple[int, int]:
    """Count the circulars that an organisation issued this year so far, and by the same day of last year."""
    rows = Circular.objects.filter(organization_id=organization_id)
    same_day = moment.replace(year=moment.year - 1, day=min(moment.day, 28) if moment.month == 2 else moment.day)
    this_year = rows.in_year(moment.year, moment).count()
    return this_year, rows.in_year(same_day.year, same_day).count()


def find_recipients(audience: Audience, *, path: str, on: date) -> dict[UUID, list[UUID]]:
    """Map each organisation below `path` to the IDs of its people who receive a circular for `audience`.

    They are the holders of the audience's posts who have an active account.
    """
    places = Placement.objects.on(on).under(path).exclude(path=path)
    if audience.kinds:
        places = places.filter(kind__in=audience.kinds)
    if audience.categories:
        places = places.filter(category__in=audience.categories)
    open_accounts = Account.objects.filter(is_active=True).values("person_id")
    posts: Any = Post.objects.on(on).filter(
        organization__in=places.values("organization_id"), kind__in=audience.posts, person__in=open_accounts
    )
    recipients: dict[UUID, list[UUID]] = {}
    for organization_id, person_id in posts.order_by("organization_id", "id").values_list(
        "organization_id", "person_id"
    ):
        if person_id not in recipients.setdefault(organization_id, []):
            recipients[organization_id].append(person_id)
    return recipients


def check_circular(entry: CircularEntry) -> None:
    """Refuse a circular that is too long, or that makes a demand which the rules against burden forbid."""
    length = prose.count_characters(entry.text)
    limit = LENGTH_LIMITS[entry.weight]
    if length > limit:
        raise Refused(
            N_("A circular of this type can have at most {limit} characters. This one has {length}."),
            N_("Shorten it. The rules on reducing the burden on the grassroots set this limit."),
            code="notices.too-long",
            limit=limit,
            length=length,
        )
    # A line of a document is a whole paragraph, so a heading and the sentence below it make no demand together.
    check_demands("。".join([entry.title, *(entry.text.splitlines() if entry.covers else [entry.text])]))


def find_circular_link(circular: Circular) -> str:
    """Return the URL of a circular or, if it is only a cover note for a document, the URL of that document."""
    return circular.link if circular.covers else f"/circulars/{circular.pk}/"
