"""The read-only fields in the forms of entries, each with a sentence that explains why it is locked."""

from collections.abc import Sequence
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.orgs.models import Organization
from taizhang.domain.registers.actions.effects.closures import find_locked_fields
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.rights import Rights, list_reserved_fields, refuse_not_filler
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.steps.closures import is_protected
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.ui.pages import PageRequest


def select_completable(
    request: PageRequest, definition: RegisterDefinition, keepers: list[tuple[str, str]]
) -> list[tuple[str, str]]:
    """Filter the organisations in `keepers` to those for which the user may fill in all required fields of an entry."""
    fillers = {field.filled_by for field in list_reserved_fields(definition)}
    if not fillers:
        return keepers
    keys = dict(Organization.objects.filter(code__in=dict(keepers)).values_list("code", "pk"))
    rights = Rights.of(request.by, keys.values(), request.account)
    return [(code, name) for code, name in keepers if all(rights.may_fill(filler, keys[code]) for filler in fillers)]


def lock_new_fields(
    request: PageRequest, definition: RegisterDefinition, keepers: Sequence[tuple[str, str]]
) -> dict[str, str]:
    """Map each field of a new entry that the user may not fill in to a sentence that says who may.

    A field stays editable if the user may fill it in for at least one of the organisations in `keepers`.
    """
    fillers = [(field, field.filled_by) for field in definition.typed_fields.values() if field.filled_by]
    if not fillers:
        return {}
    keys = list(Organization.objects.filter(code__in=[code for code, _name in keepers]).values_list("pk", flat=True))
    rights = Rights.of(request.by, keys, request.account)
    others = ((field, filler) for field, filler in fillers if not any(rights.may_fill(filler, key) for key in keys))
    return {field.code: refuse_not_filler(field.label, filler).sentence(gettext) for field, filler in others}


def load_protected(request: PageRequest, entries: Sequence[Entry]) -> list[EntryState]:
    """Load the states of the `entries` whose fields can be locked, with the values that the user may see."""
    protected = [entry for entry in entries if is_protected(entry.register.definition)]
    return reveal_decisions(request, load_states(protected, request.today)) if protected else []


def lock_fields(request: PageRequest, states: Sequence[EntryState]) -> dict[UUID, dict[str, str]]:
    """Return, by entry ID, the fields that the user cannot change, each with a sentence that explains why."""
    locked = find_locked_fields(states, request.by, request.account).items()
    return {key: {code: refused.sentence(gettext) for code, refused in refusals.items()} for key, refusals in locked}
