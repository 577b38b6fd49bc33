"""A hundred phones send thirty times each, and the connection breaks anywhere: nothing is lost, nothing is twice."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from random import Random

import pytest
from django.db import transaction

from taizhang.core.actor import Actor
from taizhang.domain.inspections.models import Observation, Visit
from taizhang.domain.inspections.visits.actions.observations import ObservationEntry, store_observations
from taizhang.domain.inspections.visits.observations import find_current_observations
from taizhang.domain.orgs.models import Person
from taizhang.kernel.ids import uuid7
from tests.support.factories import duties, inspections
from tests.support.factories.orgs import branch, person, street

pytestmark = [pytest.mark.django_db, pytest.mark.release]
PHONES = 100
SYNCS = 30
THERE = datetime(2018, 6, 12, 2, tzinfo=UTC)
ITEMS = ("K1.1", "K1.3", "K2.1", "K2.2")
ANSWERS = ("met", "partly", "unmet")


class Cut(Exception):
    """The server stopped in the middle of it."""


class Phone:
    """An inspector's phone: gives answers, and keeps each until it has its receipt."""

    def __init__(self, visit: Visit, who: Person, random: Random, *, leads: bool) -> None:
        inspections.assignment(visit, who, leads=leads)
        self.visit = visit
        self.random = random
        self.by = Actor(who.name, THERE, who.pk)
        self.wrong = timedelta(days=random.randint(-17_000, 3_000))  # some believe in 1971, some in 2026
        self.made: list[ObservationEntry] = []
        self.queue: list[ObservationEntry] = []

    def answer(self) -> None:
        """One more answer, which follows the one given before."""
        item = self.random.choice(ITEMS)
        before = [entry.id for entry in self.made if entry.item == item][-1:]
        said = {"seen": self.random.choice(ANSWERS), "words": "", "replaces": before, "device_at": THERE + self.wrong}
        self.made.append(ObservationEntry(uuid7(), item, **said))
        self.queue.append(self.made[-1])

    def sync(self, fate: str) -> None:
        """Send what waits, now and then with something sent long ago; the receipt is heard only if nothing breaks."""
        gone = self.made[: len(self.made) - len(self.queue)]
        again = self.random.sample(gone, min(len(gone), self.random.randint(0, 1)))
        waiting = self.queue[: self.random.randint(1, 5)]
        entries: Sequence[ObservationEntry] = [*again, *waiting]
        if not entries or fate == "nothing arrives":
            return
        try:
            with transaction.atomic():
                told = store_observations(visit=self.visit, entries=entries, sent_at=THERE + self.wrong, by=self.by)
                if fate == "the server dies":
                    raise Cut
        except Cut:
            return
        assert all(one.refusal is None for one in told)
        if fate == "it is heard":
            heard = {one.id for one in told}
            self.queue = [entry for entry in self.queue if entry.id not in heard]


def test_a_hundred_phones_with_cuts_and_repeats_come_to_exactly_what_was_answered():
    duties.pack()
    random = Random(20180612)
    plan = inspections.plan()
    under = street()
    home = branch()
    visits = [inspections.visit(branch(under), within=plan) for _pair in range(PHONES // 2)]
    phones = [Phone(visit, person(home), random, leads=leads) for visit in visits for leads in (True, False)]
    fates = ("nothing arrives", "the server dies", "it is kept but not heard", "it is heard", "it is heard")
    for _round in range(SYNCS):
        for phone in random.sample(phones, PHONES):
            phone.answer()
            phone.sync(random.choice(fates))
    for phone in phones:
        while phone.queue:
            phone.sync("it is heard")

    made = {entry.id: (entry.item, entry.seen, phone.by.person_id) for phone in phones for entry in phone.made}
    assert len(made) == PHONES * SYNCS
    assert {row.pk: (row.item, row.seen, row.person_id) for row in Observation.objects.all()} == made
    for phone in phones:
        last = {entry.item: entry.id for entry in phone.made}
        stands = find_current_observations(phone.visit.observations.filter(person=phone.by.person_id))
        assert {item: [row.pk for row in rows] for item, rows in stands.items()} == {
            i: [key] for i, key in last.items()
        }
