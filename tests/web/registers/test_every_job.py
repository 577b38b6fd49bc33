"""Take an entry from its first step to its last, once for each kind of job that the supplied registers have.

Each user reaches a step only through their own to-do list. The first step that somebody receives is returned, and the
day of the first step is corrected.
"""

from datetime import timedelta

import pytest
from django.conf import settings as django_settings

from taizhang.domain.access.roles import Role
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.calculation.step_order import find_end
from taizhang.domain.registers.models import Entry, LogRow
from taizhang.domain.registers.steps.sentences import name_task
from taizhang.packs import REGISTERS
from tests.support.factories import access, orgs
from tests.support.factories.registers import register
from tests.support.snapshots import built_once
from tests.web.registers.every_job_helpers import User
from tests.web.registers.every_job_helpers import only_register_lines as only_register_lines
from tests.web.registers.helpers import at

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

KEEPERS = {"branch": "first", "community": "community", "street": "street", "unit": "unit", "district": "district"}
ABOVE = {"first": "street", "community": "street", "street": "district", "unit": "district", "district": "district"}
JOBS = (  # Admission and the commitments of secretaries have files of their own.
    "annual-targets",  # a named organisation reports each month and takes its own steps
    "building-sites",  # offices confirm steps, and a second person confirms a payment
    "transfers",  # a sealed entry changes the roster
)
REASON = "材料不全，请补充"
YESTERDAY = orgs.DAY - timedelta(days=1)
DAYS = {"received_on": orgs.DAY}


@pytest.fixture
@built_once
def staff(town):
    """The accounts of each organisation; an office has a second person, who confirms."""

    def hire(role, organization):
        account = access.account(orgs.person(town.unit_branch))
        access.grant(account, role, organization)
        return account

    return {
        "first": [town.secretary],
        "community": [hire(Role.SECRETARY, town.community)],
        "street": [town.street_officer, hire(Role.OFFICE, town.street)],
        "unit": [hire(Role.OFFICE, town.unit)],
        "district": [town.district_officer, hire(Role.DISTRICT_OFFICE, town.district)],
        "stranger": [hire(Role.SECRETARY, town.joint)],
    }


class Job:
    """One entry on its way."""

    def __init__(self, definition, town, staff) -> None:
        self.definition = definition
        self.town = town
        self.staff = staff
        self.users = {}
        self.keeper = next(part for kind, part in KEEPERS.items() if kind in definition.kept_by)
        self.was_returned = False
        self.receivers = {step.membership.to for step in definition.steps.values() if step.membership and step.review}

    @property
    def state(self):
        return load_states([Entry.objects.get()], django_settings.TODAY)[0]

    def sign_in(self, part, number=0):
        if (part, number) not in self.users:
            self.users[part, number] = User(self.staff[part][number])
        return self.users[part, number]

    def choose_organization(self, field):
        kinds = field.among.kinds if field.among else ()
        return next(part for kind, part in KEEPERS.items() if kind in kinds or not kinds)

    def find_owner(self, item):
        if isinstance(item.party, str) and item.party:
            return self.choose_organization(self.definition.fields[item.party])
        levels = item.filled_by.levels if item.filled_by else [self.keeper]
        line = (self.keeper, ABOVE[self.keeper], "district")
        return next(part for part in line if part in levels)

    def invent_value(self, field):
        if field.type == "organization":
            return getattr(self.town, self.choose_organization(field)).code
        people = [self.town.member.person.name, self.town.recorder.person.name]
        by_type = {
            "choice": next(iter(field.options), ""),
            "day": DAYS.get(field.code, YESTERDAY),
            "flag": "yes",
            "person": people[0],
            "people": "、".join(people),
            **dict.fromkeys(("text", "long_text"), "欧阳明"),
        }
        return by_type.get(field.type, 100)

    def invent_values(self, step):
        fields = (self.definition.fields[code] for code in step.fields if code not in self.receivers)
        asked = (field for field in fields if field.required_from or field.party or field.code in DAYS)
        return {field.code: self.invent_value(field) for field in asked}

    def add(self, first):
        """Add the entry, with its first step if that is the same user's."""
        required = [field for field in self.definition.typed_fields.values() if field.required]
        user = self.sign_in(self.keeper).open(
            at("new", self.definition.code) + ("?direction=out" if self.receivers else "")
        )
        values = {field.code: self.invent_value(field) for field in required}
        if user.page.xpath("//main//form[@method='post']//*[@name='organization']"):
            values["organization"] = getattr(self.town, self.keeper).code
        if first and self.find_owner(first) == self.keeper:
            values |= {f"{first.code}-on": YESTERDAY, f"{first.code}-words": "见档案", **self.invent_values(first)}
        user.send(user.address, values)
        self.key = Entry.objects.get().pk
        self.address = at("entry", self.key)

    def record(self, user, step, on=None, words="见档案"):
        values = {"on": on or django_settings.TODAY, "words": words, **self.invent_values(step)}
        user.send(at("steps", self.key), values, step.code)

    def take(self, step, before):
        """Take a step as its owner, after returning the one before if that came from below."""
        first = find_end(self.state, step.earliest)
        django_settings.TODAY = max(django_settings.TODAY, first or orgs.DAY)
        part = self.find_owner(step)
        user = self.sign_in(part)
        sender = self.find_owner(before) if before else part
        if sender != part:
            assert not self.sign_in(sender).list_tasks(f"#step-{step.code}")
            self.return_once(user, before, name_task(step))
        for code in self.definition.logs.keys() & (step.requires.mentions if step.requires else ()):
            self.report(self.definition.logs[code], step)
        if step.log and self.definition.logs[step.log].review:
            assert step.code in self.state.taken  # with the confirmation of its row
            return
        self.record(user.open_task(self.address, name_task(step)), step, None if before else YESTERDAY)
        if step.review:
            reviewer = self.sign_in("district" if step.review == Kind.DISTRICT else ABOVE[self.keeper], 1)
            self.return_once(reviewer, step, step.label.zh)
            reviewer.open_task(self.address, step.label.zh).send(at("confirmation", self.state.waiting.pk), {})
        assert step.code in self.state.taken

    def return_once(self, receiver, step, words):
        if self.was_returned:
            return
        taken = self.state.waiting or self.state.taken[step.code]
        receiver.open_task(self.address, words).send(at("return", taken.pk), {"because": REASON})
        sender = self.sign_in(self.find_owner(step)).open_task(self.address, "已退回")
        assert REASON in sender.page.text_content()
        self.record(sender, step, words="已按意见补充")
        self.was_returned = True

    def report(self, log, step):
        """Enter the row that a step needs: the calculated amount that its condition names, or else 100."""
        part = self.find_owner(log)
        user = self.sign_in(part)
        named = [self.definition.fields[code] for code in step.requires.mentions if code in self.definition.fields]
        number = next((f"{self.state.value(field.code)}元" for field in named), 100)
        numbers = {code: number for code, field in log.typed_fields.items() if field.required}
        if log.every:
            action = at("periods", self.definition.code, log.code)
            user.open_task(action, log.label.zh)
            user.send(action, {f"{self.key}-{code}": number for code in numbers})
        else:
            user.open_task(self.address, name_task(step))
            user.send(at("logs", self.key, log.code), {f"{log.code}-{code}": number for code in numbers})
        if log.review:
            second = self.sign_in(part, 1).open_task(f"#log-{log.code}", log.label.zh)
            second.send(at("row_confirmation", LogRow.objects.waiting().get().pk), {})

    def correct(self, step):
        """Correct a day as the step's owner, or as the district once the step has been handed over."""
        part = self.find_owner(step)
        is_handed_over = any(self.find_owner(following) != part for following in self.state.next_steps)
        user = self.sign_in("district" if is_handed_over else part).open(self.address)
        user.send(at("step_day", self.state.taken[step.code].pk), {"on": orgs.DAY})
        assert self.state.taken[step.code].on == orgs.DAY


@pytest.mark.parametrize("code", JOBS)
def test_each_party_reaches_its_step_from_its_own_to_do_list(town, staff, settings, code):
    settings.TODAY = orgs.DAY
    text = (REGISTERS / f"{code}.yaml").read_text("utf-8")
    definition = register(text=text.replace("to: 2018-12-31", "to: 2028-12-31")).definition
    steps = [step for step in definition.steps.values() if step.expected]
    job = Job(definition, town, staff)
    job.add(steps[0] if steps else None)
    stranger = job.sign_in("stranger")
    assert stranger.client.get(job.address).status_code == 404
    assert not stranger.list_tasks("/registers/")
    for before, step in zip([None, *steps], steps, strict=False):
        if step.code not in job.state.taken:
            job.take(step, before)
        if before is None:
            job.correct(step)
    assert not job.sign_in(job.keeper).list_tasks("#step-")
    if steps and steps[-1].party:
        last = job.state.taken[steps[-1].code]
        job.sign_in(job.keeper).open(job.address).send(at("return", last.pk), {"because": REASON})
    for (part, _number), user in job.users.items():
        is_listed = bool(user.open(at("entries", definition.code)).page.xpath("//main//a[@href=$a]", a=job.address))
        assert is_listed is (part != "stranger")
