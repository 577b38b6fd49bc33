"""Past decisions about the steps and logs of registers."""

from collections.abc import Iterator, Sequence

from django.db.models import Exists, OuterRef, Q
from django.db.models.fields.json import KeyTextTransform
from django.urls import reverse

from taizhang.core.language import in_words
from taizhang.core.models import AuditEntry
from taizhang.core.reasons import REGISTER_REASON
from taizhang.domain.registers.calculation.states import EntryState, load_states
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions, label_openly
from taizhang.domain.registers.entries.rights import Rights
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.steps.progress import find_undoable
from taizhang.domain.registers.steps.refusals import find_refusal
from taizhang.web.past_decisions import (
    APPROVED,
    COMPLETED,
    SENT_BACK,
    Matter,
    Outcome,
    PastKind,
    UndoLink,
    is_about,
    load_subjects,
)
from taizhang.web.register_lookups import find_readable_entries
from taizhang.web.ui.pages import PageRequest

CONFIRMATION = "registers.confirm"
REMOVAL = "registers.unstep"  # The verb for a step that was sent back or undone.
STEP = "registers.step"
OUTCOMES = {
    CONFIRMATION: Outcome(APPROVED),
    REMOVAL: Outcome(SENT_BACK),
    STEP: Outcome(COMPLETED),
    "registers.decline-proposal": Outcome(SENT_BACK),
    "registers.log-confirm": Outcome(APPROVED),
    "registers.log-return": Outcome(SENT_BACK),
}


def build_kind() -> PastKind:
    """Build the `PastKind` for decisions about the steps and logs of register entries."""
    return PastKind(OUTCOMES, _select, _describe)


def _select(request: PageRequest) -> Q:
    """Build the filter for audit entries that are past decisions about register entries that the user may open.

    It excludes steps that were undone later. The removal of a step counts as a decision only if it sent the step back.
    """
    removals = AuditEntry.objects.filter(verb=REMOVAL, subject_id=OuterRef("subject_id"), at__gt=OuterRef("at"))
    is_undone = Exists(removals.filter(details__step=OuterRef("details__step")))
    steps = StepTaken.objects.filter(entry=OuterRef("subject_id"), step=KeyTextTransform("step", OuterRef("details")))
    # A step whose return was undone is in effect again.
    is_in_effect = Q(Exists(steps.filter(at=OuterRef("at"), removed_at=None)), verb=STEP)
    is_return = Exists(steps.filter(returned_at=OuterRef("at")))
    is_current = (~Q(is_undone, verb__in=(CONFIRMATION, STEP)) | is_in_effect) & (~Q(verb=REMOVAL) | is_return)
    return is_current & is_about(find_readable_entries(request).filter(removed_at=None))


def _describe(request: PageRequest, acts: Sequence[AuditEntry]) -> Iterator[Matter]:
    subjects = load_subjects(Entry.objects.select_related("register"), acts)
    entries = list({entry for _act, entry in subjects})
    states = {state.entry.pk: state for state in load_states(entries, request.today)}
    rights = Rights.of(request.by, [entry.organization_id for entry in entries])
    sealed = find_sealed_versions()
    for act, entry in subjects:
        state = states[entry.pk]
        definition = state.definition
        part = definition.steps.get(act.details.get("step", "")) or definition.logs.get(act.details.get("log", ""))
        name = " · ".join([label_openly(state.entry, sealed), *([in_words(part.label)] if part else [])])
        url = reverse("registers:entry", args=[state.entry.pk])
        yield Matter(name, url, state.entry.organization_id, _find_undoing(act, state, rights))


def _find_undoing(act: AuditEntry, state: EntryState, rights: Rights) -> UndoLink | None:
    taken = _find_step(act, state)
    if taken is None or state.correction or taken not in find_undoable(state):
        return None
    if not (rights.may_take(state.entry, state.definition.steps[taken.step]) or rights.receives_member(state.entry)):
        return None
    return UndoLink(reverse("registers:undoing", args=[taken.pk]), REGISTER_REASON)


def _find_step(act: AuditEntry, state: EntryState) -> StepTaken | None:
    """Return the step that `act` recorded or confirmed, or the refusal that its return brought about, or None.

    The result is also None if somebody has confirmed or corrected the step since.
    """
    code = act.details.get("step", "")
    if act.verb == REMOVAL:
        refusal = find_refusal(state)
        return refusal if refusal and refusal.at == act.at else None
    if act.verb == STEP and state.waiting and (state.waiting.step, state.waiting.at) == (code, act.at):
        return state.waiting
    taken = state.taken.get(code) if act.verb in (CONFIRMATION, STEP) else None
    return taken if taken and act.at == (taken.since or taken.at) else None
