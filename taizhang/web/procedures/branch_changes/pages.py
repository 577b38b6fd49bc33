"""The register pages of requests for changes of branches."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple
from urllib.parse import urlencode

from django.http import HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.procedures.branch_changes.posts import describe_ended_posts, list_ended_posts
from taizhang.domain.procedures.branch_changes.requests import (
    LEAST_FORMAL,
    REQUESTERS,
    BranchChange,
    ChangeRequest,
    read_request,
)
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.branch_changes import APPROVED, CHANGED, REFUSED, WITHDRAWN
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import Register
from taizhang.web.additions import Act, Addition, Counted, Lookup, ToDo
from taizhang.web.orgs.context import has_permission_over
from taizhang.web.procedures.branch_changes.forms import RequestCorrectionForm, RequestForm
from taizhang.web.registers.entries.step_card import Facts, StepCard
from taizhang.web.registers.procedure_pages import Includes, ProcedurePages
from taizhang.web.registers.views.entries import handle_entry_form
from taizhang.web.ui.http import refusal_sentence
from taizhang.web.ui.pages import PageRequest

CODE = "branch-changes"
HANDED_OVER = (BranchChange.MERGER, BranchChange.CLOSURE, BranchChange.APPOINTMENT)  # A secretary leaves the post.


class Reminder(NamedTuple):
    """Work on the roster that a change needs, with the labels and addresses of the pages on which it is done."""

    text: str
    links: list[tuple[str, str]]


class BranchChangeCard(StepCard):
    """The step card of a request. It leads to the form of the change, and says what has happened meanwhile."""

    @cached_property
    def _open_request(self) -> ChangeRequest | None:
        return None if self.state.closed or self.state.entry.removed_at else read_request(self.state)

    @property
    def warning(self) -> str:
        """The sentence that says why the change cannot be made as requested, or that it has been made, or ""."""
        request = self._open_request
        if request and request.is_made:
            return gettext("This change has been made directly meanwhile.")
        return refusal_sentence(request.obstacle) if request and request.obstacle else ""

    @cached_property
    def ended_posts(self) -> str:
        """The sentences that say who will lose a post when the change is made, or ""."""
        request = self._open_request
        if request is None or self.warning:
            return ""
        return describe_ended_posts(list_ended_posts(request, request.on), request.place.name)

    @cached_property
    def reminder(self) -> Reminder | None:
        """What must happen before a branch can end, or that a branch which was founded still lacks its members."""
        if CHANGED in self.state.taken and self.state.entry.values.get("change") == BranchChange.FOUNDING:
            return self._remind_of_members()
        request = self._open_request
        if request is None or self.warning or request.delay is None:
            return None
        links = self._link_members(request.place) if request.delay.values.get("members") else []
        return Reminder(refusal_sentence(request.delay), links)

    def _remind_of_members(self) -> Reminder | None:
        request = read_request(self.state)
        if request is None or request.new_place is None:
            return None
        place = request.new_place
        count = Membership.objects.on(request.on).filter(organization=place.organization_id).count()
        if count >= LEAST_FORMAL:
            return None
        text = gettext("{name} has {count} members so far. Transfer its members to it, or register them.")
        links = self._link_members(request.place)
        if links:
            query = urlencode({"organization": place.organization.code})
            links.append((gettext("Register a person"), f"{reverse('person_registration')}?{query}"))
        return Reminder(text.format(name=place.name, count=count), links)

    def _link_members(self, place: Placement) -> list[tuple[str, str]]:
        """Link the members at and below `place`, if the user may transfer members."""
        if not (self.may_write and policy.may(self.request.account, Permission.PEOPLE_EDIT, on=self.request.today)):
            return []
        query = urlencode({"organization": place.organization.code})
        return [(gettext("Choose members to transfer"), f"{reverse('people')}?{query}")]

    @property
    def change_url(self) -> str:
        """The address of the form that makes the change, or "" if the user cannot make it now."""
        step = self.state.definition.steps[CHANGED]
        if self._open_request is None or self.warning or self.reminder or step not in self.state.next_steps:
            return ""
        may_edit = policy.may(self.request.account, Permission.ORGS_EDIT, on=self.request.today)
        return reverse("procedures:change", args=[self.state.entry.pk]) if may_edit and super().may_take(step) else ""

    def may_take(self, step: StepDefinition) -> bool:
        """Offer the last step's own form only for a change that was made directly, which is then merely recorded."""
        is_unmade = step.code == CHANGED and not (self._open_request and self._open_request.is_made)
        return not is_unmade and super().may_take(step)

    def is_in_view(self, step: StepDefinition) -> bool:
        """Offer the refusal and the withdrawal beside the next step, because they are the other usual outcomes."""
        return step.code in (REFUSED, WITHDRAWN) or super().is_in_view(step)

    def name_deadline_source(self, step: StepDefinition) -> str:
        """Cite the regulation only for a founding, because it sets no time for the reply to other requests."""
        is_founding = self.state.entry.values.get("change") == BranchChange.FOUNDING
        return super().name_deadline_source(step) if is_founding else ""

    def select_facts(self, facts: Facts) -> Facts:
        """Leave out the empty fields, most of which belong to other kinds of change."""
        return [fact for fact in facts if fact["value"]]


class BranchChangePages(ProcedurePages):
    """The pages of the register in which changes of branches are requested."""

    includes = Includes(above_fields="procedures/change_kinds.html", above_steps="procedures/branch_change.html")
    card_class = BranchChangeCard
    change_form_class = RequestCorrectionForm

    def list_other_papers(self, request: PageRequest, state: EntryState) -> list[Act]:
        """Link the branch's handover list once a change is approved with which its secretary leaves."""
        values = state.entry.values
        if values.get("change") not in HANDED_OVER or APPROVED not in state.taken or WITHDRAWN in state.taken:
            return []
        code = values["branch"]
        place = Placement.objects.filter(organization__code=code, kind__in=BRANCHES).order_by("starts_on").last()
        if place is None or not has_permission_over(request, Permission.PEOPLE_VIEW, place):
            return []
        return [Act(gettext("Handover list"), reverse("archives:handover_file", args=[code, "docx"]))]

    def handle_new_entry(
        self, request: PageRequest, register: Register, keepers: Sequence[tuple[str, str]]
    ) -> HttpResponse | None:
        """Show or save a request of the kind in `?change=`, or of the first kind that the user can request."""
        places = Placement.objects.on(request.today).filter(organization__code__in=dict(keepers))
        kinds = dict(places.values_list("organization__code", "kind"))
        requesters = {
            change: [keeper for keeper in keepers if kinds.get(keeper[0]) in REQUESTERS[change]]
            for change in map(BranchChange, register.definition.fields["change"].offered)
        }
        changes = [change for change, fitting in requesters.items() if fitting]
        if not changes:
            return None
        asked = request.POST.get("change") or request.GET.get("change")
        change = next((change for change in changes if change == asked), changes[0])
        form = RequestForm(request, register.definition, requesters[change], change, changes)
        return handle_entry_form(request, register, form)


def offer_request(request: PageRequest, place: Placement) -> Iterator[Addition]:
    """Yield the link from an organisation's page to a new request, if the register is in use and the user may ask."""
    changes = [change for change, kinds in REQUESTERS.items() if place.kind in kinds]
    is_current = request.on == request.today and place.holds(request.today)
    if not (changes and is_current and has_permission_over(request, Permission.REGISTERS_WRITE, place)):
        return
    if place.kind in BRANCHES:
        label = gettext("Request a split, merger, closure or new secretary")
    else:
        label = gettext("Request a new branch or another change")
    url = reverse("registers:new", args=[CODE], query={"organization": place.organization.code})
    versions = Register.objects.on(request.today).filter(code=CODE)
    yield Lookup(versions, Counted, lambda rows: [ToDo(label, "", url, "plus")] if rows else [])
