"""The table of who does what in a register is what its pages and actions allow: every role, at every level.

All posts try the first part with each rule. One allowed and one refused post try each further part with that rule.
"""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from itertools import count, product

import pytest
from django.test import RequestFactory

from taizhang.core.actions import attempt
from taizhang.domain.access.actions.accounts import AccountEntry, open_accounts
from taizhang.domain.access.actions.grants import GrantEntry, give_grants
from taizhang.domain.access.roles import Permission, Reach, Role
from taizhang.domain.orgs.actions.people import PersonEntry, register_people
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.registers.actions.entries import EntryInput, add_entry, change_entry
from taizhang.domain.registers.actions.log_reviews import return_log_row
from taizhang.domain.registers.actions.logs import LogInput, add_log_rows, remove_log_row
from taizhang.domain.registers.actions.reviewing import hand_in
from taizhang.domain.registers.actions.steps import return_step, take_step, undo_step
from taizhang.domain.registers.calculation import load_states
from taizhang.domain.registers.closures import Reviewers
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import Entry, LogRow, StepTaken
from taizhang.domain.registers.reader.files import load_definition
from taizhang.domain.registers.responsibilities import Act, Part, PartType, Post, list_responsibilities
from taizhang.domain.registers.sealing import is_sealed
from taizhang.kernel.errors import Refused
from taizhang.packs import REGISTERS
from taizhang.web.registers.lookups import get_entry
from taizhang.web.ui.pages import Gate, prepare_request
from tests.support.factories.entry_values import choose, fill_in
from tests.support.factories.orgs import DAY, FOUNDED, SEED
from tests.support.factories.registers import register
from tests.support.scenarios.people import PASSWORD, assemble

pytestmark = pytest.mark.slow
LINES = {  # of the cast, by the kind of the keeper
    Kind.DISTRICT: ("district",),
    Kind.STREET: ("street", "district"),
    Kind.UNIT: ("unit", "district"),
    Kind.COMMUNITY: ("community", "street", "district"),
    Kind.BRANCH: ("first", "street", "district"),
}
KINDS = {line[0]: kind for kind, line in LINES.items()}
PERMISSIONS = (Permission.REGISTERS_VIEW, Permission.REGISTERS_WRITE, Permission.RECORDS_REVIEW)
NOT_YOURS = {"registers.filler", "registers.reviewer", "registers.confirmed"}
NOT_TRIED = {"registers.step", "registers.last-step", "registers.waiting", "registers.row.changed"}
Attempts = Iterator[tuple[Act, Callable[..., object]]]


def test_the_district_grades_and_pays_and_a_street_only_proposes():
    centres = load_definition(REGISTERS / "building-sites.yaml")
    line = (Kind.COMMUNITY, Kind.STREET, Kind.DISTRICT)
    street, district, leader = (
        {part.code: " ".join(acts) for part, acts in list_responsibilities(centres, Post(role, line, level)).items()}
        for role, level in ((Role.OFFICE, 1), (Role.DISTRICT_OFFICE, 2), (Role.LEADER, 2))
    )
    codes = ("building-sites", "street_grade", "grade", "checked", "graded", "payments")
    assert [street[code] for code in codes] == ["see add", "fill", "", "fill confirm undo", "", ""]
    assert [district[code] for code in codes] == ["see add", "fill", "fill", *["fill confirm undo"] * 3]
    assert {code: acts for code, acts in leader.items() if acts} == {"building-sites": "see"}


@pytest.mark.django_db
def test_every_role_at_every_level_may_do_what_the_table_says_and_nothing_else(settings):
    settings.TODAY = DAY
    cast = assemble()
    requests = _appoint_everybody(cast)
    differing = []
    tried = _Tried()
    for path in sorted(REGISTERS.glob("*.yaml")):
        published = register(path.stem)
        definition = published.definition
        names = max((LINES[kind] for kind in definition.kept_by if kind in LINES), key=len)  # the longest has all posts
        keeper = getattr(cast, names[0])
        line = tuple(KINDS[name] for name in names)
        values = _fill_required(definition, keeper, 0)
        entry = add_entry(register=published, entry=EntryInput(keeper, values), by=SEED)
        posts = {Post(role, line, level): requests[role, name] for role in Role for level, name in enumerate(names)}
        differing += _Trial(entry, posts, tried).compare()
    assert differing == []


def _appoint_everybody(cast) -> dict:
    """A request of somebody in each role at each organisation."""
    posts = list(product(Role, KINDS))
    people = register_people(entries=[PersonEntry(f"某{each}", None) for each in range(len(posts))], by=SEED)
    entries = [AccountEntry(person, f"user{number}", PASSWORD) for number, person in enumerate(people)]
    grants = [
        GrantEntry(person, role, getattr(cast, name), Reach.SUBTREE, FOUNDED)
        for person, (role, name) in zip(people, posts, strict=True)
    ]
    accounts = open_accounts(entries=entries, by=SEED)
    requests = {}
    give_grants(entries=grants, by=SEED)
    for post, account in zip(posts, accounts, strict=True):
        request = RequestFactory().post("/")
        request.user = account
        requests[post] = prepare_request(request, Gate())
    return requests


def _fill_required(definition, keeper, variant: int) -> dict:
    """The values that an entry must have."""
    return {
        code: value for code, value in fill_in(definition, keeper, variant).items() if definition.fields[code].required
    }


def _is_allowed(act: Callable[[], object]) -> bool:
    """Whether an act gets past the question of who does it; what it did is taken back."""
    try:
        with attempt():
            act()
    except Refused as refused:
        assert refused.code not in NOT_TRIED, refused
        return refused.code not in NOT_YOURS
    return True


def _describe_rule(definition, part: Part) -> tuple:
    """All that the definition says about who acts on a part."""
    if part.type is PartType.ENTRY:
        return (frozenset(each.filled_by for each in definition.typed_fields.values() if each.required),)
    if part.type is PartType.FIELD:
        return definition.fields[part.code].filled_by, definition.is_guarded
    if part.type is PartType.STEP:
        step = definition.steps[part.code]
        return step.filled_by, step.review, step.membership and step.membership.change
    code, _dot, column = part.code.partition(".")
    log = definition.logs[code]
    columns = [log.fields[column]] if column else log.typed_fields.values()
    return log.filled_by, log.review, frozenset(each.filled_by for each in columns)


@dataclass
class _Tried:
    """What all posts have tried in the registers so far."""

    rules: set[tuple] = field(default_factory=set)
    admitted: dict[tuple, list[Post]] = field(default_factory=dict)
    turns: Iterator[int] = field(default_factory=count)

    def pick(self, posts: Collection[Post], allowed: Collection[Post]) -> list[Post]:
        """One allowed and one refused post, as far as there are any; the posts take turns."""
        turn = next(self.turns)
        groups = ([post for post in posts if (post in allowed) is answer] for answer in (True, False))
        return [group[turn % len(group)] for group in groups if group]


@dataclass
class _Trial:
    """One entry, on every part of which the posts try to act."""

    entry: Entry
    posts: dict
    tried: _Tried

    def compare(self) -> Iterator[str]:
        definition = self.entry.register.definition
        tables = {post: list_responsibilities(definition, post) for post in self.posts}
        admitted = {permission: self._let_in(permission) for permission in PERMISSIONS}
        for part in next(iter(tables.values())):
            promised = {post: set(table[part]) for post, table in tables.items()}
            rule = (self._describe_keeping(), part.type, _describe_rule(definition, part))
            rule += tuple(table[part] for table in tables.values())
            done = self._try_part(part, promised, admitted, is_new=rule not in self.tried.rules)
            self.tried.rules.add(rule)
            wrong = (post for post in tables if done[post] != promised[post])
            yield from (f"{definition.code} {part.code} {post.role}@{post.level}: {done[post]}" for post in wrong)

    def _describe_keeping(self) -> tuple:
        """All that decides who finds the entry."""
        return next(iter(self.posts)).line, self.entry.register.definition.sensitive, is_sealed(self.entry.register_id)

    def _try_part(self, part: Part, promised: dict, admitted: dict, *, is_new: bool) -> dict[Post, set[Act]]:
        """What each post can do. If the rule is not new, the table stands for the posts that do not try."""
        seeing = admitted[Permission.REGISTERS_VIEW] if part.type is PartType.ENTRY else ()
        done = {post: set() if is_new else acts - {Act.SEE} for post, acts in promised.items()}
        for post in seeing:
            done[post].add(Act.SEE)
        with attempt():
            for act, run in self._list_attempts(part):
                is_review = (act, part.type) == (Act.CONFIRM, PartType.STEP)
                posts = admitted[Permission.RECORDS_REVIEW if is_review else Permission.REGISTERS_WRITE]
                allowed = [post for post in posts if act in promised[post]]
                for post in posts if is_new else self.tried.pick(posts, allowed):
                    done[post].discard(act)
                    done[post] |= {act} if _is_allowed(partial(run, by=self.posts[post].by)) else set()
        return done

    def _let_in(self, permission: Permission) -> list[Post]:
        """The posts for which pages and the API find the entry."""
        key = (self._describe_keeping(), permission)
        if key not in self.tried.admitted:
            self.tried.admitted[key] = [post for post in self.posts if self._finds_entry(post, permission)]
            return self.tried.admitted[key]
        admitted = self.tried.admitted[key]
        for post in self.tried.pick(self.posts, admitted):
            assert self._finds_entry(post, permission) == (post in admitted), (self.entry.register_code, post)
        return admitted

    def _finds_entry(self, post: Post, permission: Permission) -> bool:
        try:
            get_entry(self.posts[post], self.entry.pk, permission)
        except Refused:
            return False
        return True

    def _list_attempts(self, part: Part) -> Attempts:
        entry = self.entry
        definition = self.entry.register.definition
        if part.type is PartType.ENTRY:
            another = EntryInput(entry.organization, _fill_required(definition, entry.organization, 1))
            yield Act.ADD, partial(add_entry, register=entry.register, entry=another)
        elif part.type is PartType.FIELD:
            other = fill_in(definition, entry.organization, 1)[part.code]
            yield Act.FILL, partial(change_entry, entry=entry, values={part.code: other})
        elif part.type is PartType.STEP:
            yield from self._try_step(definition.steps[part.code])
        else:
            yield from self._try_log(*part.code.split("."))

    def _try_step(self, step: StepDefinition) -> Attempts:
        """A day in the future and an empty reason end each attempt as soon as its maker has been let in."""
        definition = self.entry.register.definition
        before = definition.order[: definition.order.index(step.between[0]) + 1 if step.between else None]
        if step.code == "arrived":  # An arrival has an origin in place of a letter.
            Entry.objects.filter(pk=self.entry.pk).update(values={**self.entry.values, "origin": "外区支部"})
            before = ()
        for code in before[: before.index(step.code) if step.code in before else None]:
            if not (definition.steps[code].closes or definition.steps[code].between):
                self._store_step(code, confirmed=True)
        yield Act.FILL, partial(take_step, entry=self.entry, step=step.code, on=DAY + timedelta(days=1))
        taken = self._store_step(step.code, confirmed=not step.review)
        if step.review:
            [state] = load_states([self.entry], DAY)
            hand_in(state, taken, Reviewers([state], DAY).find(state, step), SEED)
            yield Act.CONFIRM, partial(return_step, step=taken, because="")
            StepTaken.objects.filter(pk=taken.pk).update(confirmed=True)
        yield Act.UNDO, partial(undo_step, step=taken, because="")

    def _store_step(self, code: str, *, confirmed: bool) -> StepTaken:
        place = self.entry.register.definition.order.index(code)
        return self.entry.steps_taken.create(step=code, place=place, on=DAY, confirmed=confirmed, at=SEED.at)

    def _try_log(self, code: str, column: str = "") -> Attempts:
        log = self.entry.register.definition.logs[code]
        keeper = self.entry.organization
        fields = [log.fields[column]] if column else [each for each in log.typed_fields.values() if not each.filled_by]
        values = {each.code: choose(each, keeper, 0) for each in fields}
        yield Act.FILL, partial(add_log_rows, entry=self.entry, log=code, rows=[LogInput(DAY, values)])
        row = self.entry.log_rows.create(log=code, on=DAY, values=values, at=SEED.at, confirmed=not log.review)
        if log.review:
            yield Act.CONFIRM, partial(return_log_row, row=row, because="")
            LogRow.objects.filter(pk=row.pk).update(confirmed=True)
        if not column:
            yield Act.UNDO, partial(remove_log_row, row=row, because="录入有误")
