"""Publish the Word forms of a register, and reveal the numbers that a filled form shows."""

from collections import defaultdict

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.domain.orgs.actions.people import reveal_protected_field
from taizhang.domain.orgs.disclosure import require_daily_allowance
from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.actions.entries.disclosure import reveal_numbers
from taizhang.domain.registers.papers.catalogue import WordForm, pack_form
from taizhang.domain.registers.papers.plan import FormPlan
from taizhang.domain.registers.papers.values import EntryNumber, PersonNumber
from taizhang.domain.reports.actions.templates import add_template_version, publish_template
from taizhang.domain.reports.models import Template, name_form_kind
from taizhang.kernel.errors import N_, Refused


@action
def publish_word_form(*, code: str, office: Organization, form: WordForm, by: Actor) -> Template:
    """Put a form into use at an office and below it, in place of one with its name; twice is harmless."""
    kind = name_form_kind(code, form.name)
    wording = pack_form(form)
    Organization.objects.select_for_update(no_key=True).get(pk=office.pk)
    latest = Template.objects.in_use().filter(organization=office, kind=kind).first()
    if latest is not None and latest.wording == wording:
        return latest
    return publish_template(template=add_template_version(kind=kind, office=office, wording=wording, by=by), by=by)


@action
def reveal_form_numbers(*, plan: FormPlan, because: str, by: Actor) -> dict[EntryNumber | PersonNumber, str]:
    """Return all numbers of a plan whole, or refuse; the trail of each entry and person records the reason."""
    if not plan.may_reveal:
        raise Refused(
            N_("You do not have permission to view all of these numbers."),
            N_("Leave out the reason to get masked numbers, or choose other entries."),
            code="templates.no-reveal",
        )
    of_entries = [number for number in plan.numbers if isinstance(number, EntryNumber)]
    of_people = [number for number in plan.numbers if isinstance(number, PersonNumber)]
    # The notes are written when this action ends, so the actions below cannot count each other's.
    require_daily_allowance({row.entry.pk for row in of_entries} | {row.person.pk for row in of_people}, by)
    stored = defaultdict(list)
    for number in of_entries:
        stored[number.entry].append((number.field, number.stored))
    opened = reveal_numbers(numbers=stored, because=because, by=by)
    return {
        number: opened[number.stored]
        if isinstance(number, EntryNumber)
        else reveal_protected_field(person=number.person, what=number.what, because=because, by=by)
        for number in plan.numbers
    }
