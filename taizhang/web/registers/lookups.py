"""Find the registers and entries that a person may see or change."""

from collections.abc import Iterable
from functools import reduce
from operator import or_
from uuid import UUID

from django.db.models import Q, QuerySet, Subquery
from django.db.models.lookups import In

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Placement
from taizhang.domain.orgs.past_places import ended_before
from taizhang.domain.registers.actions.effects.deadlines import SUBJECT
from taizhang.domain.registers.actions.entries.disclosure import log_access
from taizhang.domain.registers.actions.entries.entries import refuse_withdrawn
from taizhang.domain.registers.catalogue.sealing import find_sealed_versions, is_sealed
from taizhang.domain.registers.definitions.fillers import POSTS
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.parties import build_party_condition, list_parties, locate_parties
from taizhang.domain.registers.models import Entry, EntryQuerySet, Register, StepTaken, is_left_behind
from taizhang.domain.registers.models.moves import has_later_moves, select_keeper
from taizhang.domain.registers.papers.catalogue import OfferedForm, list_forms
from taizhang.domain.registers.values.queries import find_register
from taizhang.domain.registers.versions.supplied import REPLACED, find_supplied
from taizhang.domain.reviews.models import Submission
from taizhang.kernel.errors import N_, Refused
from taizhang.web.registers.lists.filters import YEAR_PREFIX
from taizhang.web.ui.pages import READING_METHODS, PageRequest, cached_for_user, place_rows, within
from taizhang.web.ui.shortcuts import first_or_refuse

VIEW = Permission.REGISTERS_VIEW
WRITE = Permission.REGISTERS_WRITE
PUBLISH = Permission.REGISTERS_PUBLISH
REVIEW = Permission.RECORDS_REVIEW
REVEAL = Permission.PEOPLE_REVEAL
IMPORT = Permission.IMPORTS_RUN
FEW_ENTRIES = 3


def get_register(request: PageRequest, code: str) -> Register:
    """Return the latest version of a register; a sealed one only for those who may reveal somewhere."""
    register = find_register(code, request.on, ended=True)
    if is_sealed(register.pk):
        require_reveal(request, register)
    return register


def list_unadopted(request: PageRequest) -> list[RegisterDefinition]:
    """Return the supplied registers that were not published; one that has ended is carried over instead."""
    adopted = set(Register.objects.filter(withdrawn_at=None).values_list("code", flat=True))
    return [
        definition for code, definition in find_supplied(request.today).items() if code not in {*adopted, *REPLACED}
    ]


def require_reveal(request: PageRequest, register: Register, organization_id: UUID | None = None) -> None:
    """Refuse a sealed register to a person who may not reveal what is masked: in an organisation, or anywhere."""
    request.no_store = True
    if policy.may(request.account, REVEAL, organization_id, on=request.today):
        return
    raise Refused(
        N_("“{register}” holds personal details that you do not have permission to view."),
        N_("Ask the office above, or the security administrator.")
        if request.account.key is None
        else N_("Create a key with this permission, or ask the security administrator for the post."),
        code="registers.sealed",
        register=register.title,
    )


def has_few_entries(request: PageRequest, code: str) -> bool:
    """Check whether the user sees too few entries of a register for a board, a timeline or a chart."""

    def check() -> bool:
        return not find_visible_entries(request, code).order_by()[FEW_ENTRIES:].exists()

    return cached_for_user(request, ("few entries", code), check)


def find_visible_entries(
    request: PageRequest, code: str, permission: Permission = VIEW, *, log: str = ""
) -> EntryQuerySet:
    """Return the entries of a register that a person may see, as of the day of the page; see `note_look`.

    A party finds its entries to view them, and to report in a `log`.
    """
    entries = Entry.objects.of(code)
    names_year = any(name.startswith(YEAR_PREFIX) for name in request.GET)  # which may be that of an earlier list
    entries = entries.standing(request.on) if names_year else entries.listed(request.on)
    as_party = _select_party_entries(request, permission, code, log) if log or permission is VIEW else Q()
    is_past = permission is VIEW and has_later_moves(request.on)
    rows = _within_then(request, entries, as_party) if is_past else _within_or(request, entries, permission, as_party)
    if code in find_sealed_versions().values():
        rows = rows if is_past else hide_sealed(request, rows, parties=bool(as_party))
        request.no_store = True
    return rows.select_related("register", "organization")


def find_readable_entries(request: PageRequest) -> EntryQuerySet:
    """Return the entries of all registers that a person may open, removed ones too."""
    as_party = _select_party_entries(request, VIEW)
    return hide_sealed(request, _within_or(request, Entry.objects.all(), VIEW, as_party), parties=bool(as_party))


def _select_party_entries(request: PageRequest, permission: Permission, code: str = "", log: str = "") -> Q:
    """Build the condition that a person holds a permission over a party of an entry; empty where it adds nothing."""
    scope = policy.scope(request.account, permission, on=request.today)
    if not scope or scope.boundless or (permission is WRITE and _has_narrower_key(request, scope)):
        return Q()
    return build_party_condition(scope, request.today, register=code, log=log if permission is WRITE else "")


def _has_narrower_key(request: PageRequest, scope: policy.Scope) -> bool:
    """Check whether a key reaches less than its owner, by whose posts the actions would allow more than a party may."""
    grants = policy.held(request.account, request.today) if request.account.key else ()
    parts = (grant.part for grant in grants if grant.role in POSTS)
    return not all(part in scope.paths or scope.covers(part.path) for part in parts)


def sees_as_party(request: PageRequest, code: str) -> bool:
    """Check whether a person's list of a register can have entries that other organisations keep."""
    return bool(_select_party_entries(request, VIEW, code))


def _within_or(request: PageRequest, rows: EntryQuerySet, permission: Permission, as_party: Q) -> EntryQuerySet:
    """Return the entries of the organisations in a person's scope and those that meet a condition, each once."""
    if not as_party:
        return within(request, rows, permission)
    is_kept = Q(organization__in=policy.reached(request.account, permission, on=request.today))
    return place_rows(request, rows).filter(is_kept | as_party, org_path__isnull=False)


def _within_then(request: PageRequest, rows: EntryQuerySet, as_party: Q) -> EntryQuerySet:
    """Return the entries that a person may read because of who kept them on a past day."""
    viewed, revealed = (
        Q(In(select_keeper(request.on), policy.reached(request.account, permission, on=request.today)))
        for permission in (VIEW, REVEAL)
    )
    is_open = ~Q(register__in=list(find_sealed_versions())) | revealed | _select_party_entries(request, REVEAL)
    return place_rows(request, rows).filter(viewed | as_party, is_open, org_path__isnull=False)


def _find_former(request: PageRequest, key: UUID, permission: Permission) -> EntryQuerySet:
    """Find an entry whose organisation has ended, for those above it; its successor may only read it."""
    entries = Entry.objects.filter(pk=key)
    is_reached = Q(organization__in=policy.reached(request.account, permission, on=request.today))
    if permission is VIEW:
        scope = policy.scope(request.account, VIEW, on=request.today)
        heirs = ((code, place) for code, place in locate_parties(request.today).items() if code != place.code)
        is_reached |= Q(organization__code__in=[code for code, place in heirs if scope.covers(place.path)])
    last_day = Placement.objects.filter(ended_before(request.on), organization__register_entries=key).values("ends_on")
    return entries.filter(is_reached).placed(Subquery(last_day[:1])).filter(org_path__isnull=False)


def get_shown_entry(request: PageRequest, key: UUID) -> Entry:
    """Find an entry for its own page, which a former keeper may read as of the days on which it kept it."""
    if has_later_moves(request.on):
        entries = _within_then(request, Entry.objects.filter(pk=key, has_moved=True), Q())
        if entry := entries.annotate(is_left_behind=is_left_behind(request.on)).first():
            return entry
    return get_entry(request, key)


def holds_over(request: PageRequest, entry: Entry, permission: Permission = WRITE) -> bool:
    """Check whether a person holds a permission over the organisation of an entry, or over one of its parties."""
    is_held = policy.may(request.account, permission, entry.organization_id, on=request.today)
    return is_held or _holds_over_party(request, entry, permission)


def _holds_over_party(request: PageRequest, entry: Entry, permission: Permission) -> bool:
    scope = policy.scope(request.account, permission, on=request.today)
    codes = list_parties(entry) if entry.register.readable else []
    places = locate_parties(request.today) if scope and codes else {}
    return any(scope.covers(places[code].path) for code in codes if code in places)


def hide_sealed(request: PageRequest, rows: EntryQuerySet, *, parties: bool = False) -> EntryQuerySet:
    """Leave out the entries with personal details of organisations in which a person may not reveal."""
    if policy.scope(request.account, REVEAL, on=request.today).boundless:
        return rows
    reach = policy.reached(request.account, REVEAL, on=request.today)
    as_party = _select_party_entries(request, REVEAL) if parties else Q()
    return rows.filter(~Q(register__in=list(find_sealed_versions())) | Q(organization__in=reach) | as_party)


def note_look(request: PageRequest, entries: Iterable[Entry]) -> None:
    """Record that an answer shows entries, as far as they are sealed, and keep it out of the browser's cache.

    Every page and file that shows entries calls it, after its changes; an entry is noted once a request.
    """
    new = [entry for entry in entries if entry.pk not in request.looked_at]
    versions = find_sealed_versions() if new else {}
    sealed = {entry.pk: entry for entry in new if entry.register_id in versions}
    if sealed:
        log_access(entries=list(sealed.values()), by=request.by)
        request.looked_at.update(sealed)
        request.no_store = True


def note_look_at_all(request: PageRequest, code: str, rows: EntryQuerySet) -> None:
    """Record a look at all entries of a filter; those of a register that is not sealed are not loaded."""
    if code in find_sealed_versions().values():
        entries = Entry.objects.filter(pk__in=rows.order_by().values("pk"))
        note_look(request, entries.only("register", "organization", "year", "serial"))


def get_entry(request: PageRequest, key: UUID, permission: Permission = VIEW, *, parties: bool = False) -> Entry:
    """Find an entry that a person may see; else 404. A request that reads a sealed one is noted as a look.

    A party finds it to view it. With `parties` it also finds it to write, and the action decides what it may do.
    """
    as_party = _select_party_entries(request, permission) if parties or permission is VIEW else Q()
    entries = _within_or(request, Entry.objects.filter(pk=key), permission, as_party)
    columns = {"is_left_behind": is_left_behind(request.on)}
    refusal = Refused(
        N_("This entry does not exist or you do not have access to it."),
        N_("Find it in its register."),
        code="registers.entry.unknown",
    )
    present = entries.select_related("register", "organization").annotate(**columns).first()
    entry = present or first_or_refuse(_find_former(request, key, permission).annotate(**columns), refusal)
    register = find_register(entry.register_code, request.on, ended=True)
    if is_sealed(entry.register_id):
        is_party = as_party and _holds_over_party(request, entry, REVEAL)
        require_reveal(request, register, None if is_party else entry.organization_id)
    if permission is WRITE:
        refuse_withdrawn(register)
    if request.method in READING_METHODS:
        note_look(request, [entry])
    return entry


def get_step(request: PageRequest, key: UUID, permission: Permission) -> StepTaken:
    """Find a step of an entry that a person may change; else 404."""
    refusal = Refused(N_("This step was undone."), N_("Open the entry again."), code="registers.step.unknown")
    step = first_or_refuse(StepTaken.objects.select_related("entry").filter(pk=key), refusal)
    get_entry(request, step.entry_id, permission, parties=permission is WRITE)
    return step


def get_waiting_step(request: PageRequest, key: UUID) -> StepTaken:
    """Find a step that waits for the office of a person, or for one below it; refuse another."""
    step = get_step(request, key, REVIEW)
    if not _find_waiting_steps(request).filter(pk=key).exists():
        is_decided = step.confirmed or step.removed_at is not None
        raise Refused(
            N_("This step no longer waits for a decision.") if is_decided else N_("Another office reviews this step."),
            N_("The review queue shows what is waiting for you."),
            code="registers.reviewer",
        )
    return step


def _find_waiting_steps(request: PageRequest) -> QuerySet[StepTaken]:
    """Return the steps that wait for an office of which a person reviews the records, or for one below it."""
    parts = policy.scope(request.account, REVIEW, on=request.today).paths
    offices = Placement.objects.on(request.today).filter(reduce(or_, (Q(path__startswith=part.path) for part in parts)))
    addressed = Submission.objects.filter(subject_kind=SUBJECT, reviewer__in=offices.values("organization"))
    steps: QuerySet[StepTaken] = StepTaken.objects.waiting()
    return steps.filter(pk__in=addressed.values("subject_id"))


def find_keepers(
    request: PageRequest, definition: RegisterDefinition, permission: Permission = WRITE
) -> list[tuple[str, str]]:
    """Return the organisations for which a person may add entries: their codes and names."""
    places = within(request, Placement.objects.filter(kind__in=definition.kept_by), permission)
    if definition.sensitive:
        places = within(request, places, REVEAL)
    return list(places.order_by("path").values_list("organization__code", "name"))


def require_keepers(
    request: PageRequest, definition: RegisterDefinition, permission: Permission = WRITE
) -> list[tuple[str, str]]:
    """Return the same; refuse whoever keeps this register for no organisation."""
    keepers = find_keepers(request, definition, permission)
    if not keepers:
        raise Refused(
            N_("None of your organisations maintains this register."),
            N_("Its description says which organisations do."),
            code="registers.keeper",
        )
    return keepers


def list_own_forms(request: PageRequest, code: str) -> list[OfferedForm]:
    """List the Word forms of a register that are in use where a user holds a role."""
    paths = dict.fromkeys(grant.part.path for grant in policy.held(request.account, request.today))
    return list_forms(code, paths, request.today)
