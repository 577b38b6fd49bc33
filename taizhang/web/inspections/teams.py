"""Pick the people who go on a visit by their names, of which the first is the leader's."""

import re
from collections.abc import Iterable
from datetime import date
from uuid import UUID

from django import forms
from django.urls import reverse

from taizhang.domain.inspections.models import Visit
from taizhang.domain.inspections.visits.actions.visits import NAME_SEPARATOR
from taizhang.domain.inspections.visits.queries import find_office_people
from taizhang.domain.orgs.models import Person
from taizhang.domain.orgs.queries import distinct_names
from taizhang.kernel.errors import N_, Refused

TEAM = "team"  # the name of the input
BETWEEN = re.compile(r"[、,，;；\n]+(?![^（(]*[)）])")  # Brackets tell two people of one name apart.


class Staff:
    """The people whom an office may send, under names that tell them apart."""

    def __init__(self, people: Iterable[Person]) -> None:
        self.people = {person.pk: person for person in people}
        self.names = distinct_names(self.people.values())

    def write(self, keys: Iterable[UUID]) -> str:
        """Write the names of some of them as the input holds them."""
        return NAME_SEPARATOR.join(self.names[key] for key in keys if key in self.names)

    def read(self, text: str) -> list[UUID]:
        """Return those whom a text names, in its order."""
        keys = {name: key for key, name in self.names.items()}
        names = list(dict.fromkeys(filter(None, map(str.strip, BETWEEN.split(text)))))
        if unknown := [name for name in names if name not in keys]:
            raise Refused(
                N_("These names do not identify anybody whom the office can send: {names}."),
                N_("Choose the people from the list below the input."),
                code="inspections.team",
                names=unknown,
            )
        return [keys[name] for name in names]


def load_team(visit: Visit) -> tuple[Staff, str]:
    """Load those who may go on a visit or are assigned to it, and write the names of the latter."""
    going = [assignment.person for assignment in visit.assignments.select_related("person")]
    staff = Staff([*going, *find_office_people(visit.plan.organization_id, visit.visits_on)])
    return staff, staff.write(person.pk for person in going)


def build_picker(plan_id: UUID, on: date) -> forms.TextInput:
    """Build the input, which offers the people whom the office of a plan may send on a day."""
    address = reverse("inspections:staff", args=[plan_id], query={"day": on.isoformat()})
    return forms.TextInput({"data-picker": address, "data-several": "", "autocomplete": "off"})
