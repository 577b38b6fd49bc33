"""Change memberships when a step says so: a person joins, is confirmed, or moves to another branch."""

from datetime import date
from uuid import UUID, uuid5

from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions.memberships import confirm_member, end_membership, transfer_member
from taizhang.domain.orgs.actions.people import PersonEntry, register_person
from taizhang.domain.orgs.models import Organization, Person
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.registers.calculation import EntryState, typed_value
from taizhang.domain.registers.field_definitions import FieldType
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.step_definitions import Change, MembershipChange, StepDefinition
from taizhang.kernel.errors import Refused, _

JOINED = "member"  # from it and the entry the identifier of the person follows
BIRTH = "born_on"  # the field that goes into the register of members with the name


def change_membership(state: EntryState, step: StepDefinition, by: Actor) -> None:
    """Do what a step that counts from now on changes in the register of members."""
    asked = step.membership
    if asked is None:
        return
    on = (state.taken.get(asked.since) or state.taken[step.code]).on
    if asked.change is Change.BEGINS:
        _join(state.entry, on, by)
    elif asked.change is Change.CONFIRMED:
        confirm_member(person=_require_person(state.entry, state.entry.person_id), on=on, by=by)
    else:
        _move(state, asked, on, by)


def refuse_undoing(step: StepDefinition) -> None:
    """Refuse to undo a step that changed a membership."""
    if step.membership is not None:
        raise Refused(
            _("“{step}” changed a membership and cannot be undone here."),
            _("Correct the membership on the person’s page."),
            code="registers.membership",
            step=step.label,
        )


def _join(entry: Entry, on: date, by: Actor) -> None:
    """Make the person of an entry a probationary member; a known person belongs to the branch again."""
    birth = entry.register.definition.fields.get(BIRTH)
    born_on = typed_value(birth, entry.values.get(BIRTH)) if birth and birth.type is FieldType.DAY else None
    about = PersonEntry(
        id=uuid5(entry.pk, JOINED),
        name=entry.name,
        organization=entry.organization,
        standing=Standing.PROBATIONARY,
        starts_on=on,
        joined_on=on,
        born_on=born_on if isinstance(born_on, date) else None,
    )
    entry.person = register_person(entry=about, by=by)
    entry.save(update_fields=["person"])


def _move(state: EntryState, asked: MembershipChange, on: date, by: Actor) -> None:
    """Move a member to the organisation that the entry names, or out of the tree."""
    person = _require_person(state.entry, state.entry.values.get(asked.person))
    code = state.entry.values.get(asked.to)
    if code is None:
        end_membership(person=person, on=on, because=str(state.entry), by=by)
    else:
        transfer_member(person=person, to=Organization.objects.get(code=code), on=on, because=str(state.entry), by=by)


def _require_person(entry: Entry, key: UUID | str | None) -> Person:
    person: Person | None = Person.objects.filter(pk=key).first() if key else None
    if person is None:
        raise Refused(
            _("“{entry}” names no member."), _("Correct the entry."), code="registers.no-member", entry=entry.name
        )
    return person
