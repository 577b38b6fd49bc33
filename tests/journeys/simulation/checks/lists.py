"""A street's list exists only once it is approved, with the rows that were given, and guests are counted apart."""

from taizhang.domain.registers.indicators.measures import measure_register
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.versions.submitted_drafts import select_waiting_runs
from tests.journeys.simulation.checks import Problems, compare
from tests.journeys.simulation.district import District
from tests.journeys.simulation.events.lists import GUESTS


def check_lists(district: District) -> Problems:
    for own in district.lists.values():
        is_waiting = select_waiting_runs().filter(subject_id=own.pk).exists()
        yield from compare("waiting draft", is_waiting, own.state == "waiting", own.title)
        register = Register.objects.filter(title_zh=own.title, withdrawn_at=None).first()
        yield from compare("published list", register is not None, own.state == "published", own.title)
        if register:
            rows = Entry.objects.of(register.code).active().values_list("name", "organization__code")
            stored = {name: district.find_successor(code) for name, code in rows}
            expected = {name: district.find_successor(code) for name, code in own.rows.items()}
            yield from compare("rows of a list", stored, expected, own.title)


def check_guests(district: District) -> Problems:
    if district.guests:
        counted = measure_register(GUESTS, district.today, "/").values["here"]
        yield from compare("guests", counted, sum(guest.is_here for guest in district.guests.values()), "the district")
