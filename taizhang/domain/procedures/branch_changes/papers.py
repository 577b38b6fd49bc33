"""Word the matter of a request and the posts that it ends for its papers, and name the committee that replies."""

from collections.abc import Mapping, Sequence
from uuid import UUID

from django.utils.translation import gettext

from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.orgs.models import Person
from taizhang.domain.procedures.branch_changes.actions import find_made_change
from taizhang.domain.procedures.branch_changes.posts import EndedPost, describe_ended_posts, list_ended_posts
from taizhang.domain.procedures.branch_changes.requests import BranchChange, read_request
from taizhang.domain.registers.calculation.states import EntryState
from taizhang.domain.registers.definitions.branch_changes import (
    APPROVED,
    CHANGED,
    REFUSED,
    REPLY_NUMBER,
    REQUESTED,
    WITHDRAWN,
)
from taizhang.domain.registers.definitions.papers import PaperDefinition, PlaceholderSource
from taizhang.domain.registers.definitions.placeholders import FIELD
from taizhang.domain.registers.papers.rules import PaperRules, PlaceholderReader
from taizhang.domain.registers.papers.values import Value
from taizhang.domain.reports.typesetting.document import format_day
from taizhang.kernel.errors import N_

MATTERS: Mapping[str, str] = {
    BranchChange.FOUNDING: N_("founding {new_name}"),
    BranchChange.SPLIT: N_("splitting off {new_name}"),
    BranchChange.MERGER: N_("merging {branch} into {into}"),
    BranchChange.CLOSURE: N_("dissolving {branch}"),
    BranchChange.APPOINTMENT: N_("making {secretary} the secretary of {branch}"),
}
NAMED_FIELDS = ("branch", "new_name", "into", "secretary")


class BranchChangePaperRules(PaperRules):
    """The rules for printing the request, the reply and the report on a change of a branch."""

    prints_present_values = True

    def choose_papers(self, state: EntryState, reached: list[PaperDefinition]) -> list[PaperDefinition]:
        """Leave out the report until the change is made, and the draft of a refusal, which has no reasons yet."""
        steps = state.definition.steps
        return [
            paper for paper in reached if paper.step in state.taken or not (paper.step and steps[paper.step].closes)
        ]

    def find_number(self, state: EntryState, paper: PaperDefinition) -> str:
        """Return the number that was typed for the reply, whether that approves or refuses."""
        return str(state.entry.values.get(REPLY_NUMBER, "")) if paper.step in (APPROVED, REFUSED) else ""

    def describe_withdrawal(self, state: EntryState) -> str:
        """Say when the request was withdrawn, which also voids a reply that approved it."""
        if WITHDRAWN not in state.taken:
            return ""
        sentence = gettext("The request was withdrawn on {day}. This paper is only for the files, and has no effect.")
        return sentence.format(day=format_day(state.taken[WITHDRAWN].on))

    def read_placeholder(
        self, states: Sequence[EntryState], source: PlaceholderSource, reader: PlaceholderReader
    ) -> Mapping[UUID, Value]:
        """Return the matter of each request, the posts that it ends, or the committee that replies to it."""
        read = {"matter": _word_matter, "posts": _word_posts, "committee": _name_committee}[source.part]
        return {state.entry.pk: Value(read(state, reader)) for state in states}

    def explains_absence(self, state: EntryState, person: Person) -> bool:
        """Check whether the change is made. Its papers then name the people as they were, wherever they are now."""
        return CHANGED in state.taken


def _word_matter(state: EntryState, reader: PlaceholderReader) -> str:
    matter = MATTERS.get(state.entry.values.get("change", ""))
    names = {code: reader.read(state, PlaceholderSource(FIELD, code)).text for code in NAMED_FIELDS}
    return gettext(matter).format(**names) if matter else ""


def _word_posts(state: EntryState, reader: PlaceholderReader) -> str:
    branch = reader.read(state, PlaceholderSource(FIELD, "branch")).text
    return describe_ended_posts(_list_posts(state), branch) or gettext("Nobody is relieved of a post.")


def _list_posts(state: EntryState) -> list[EndedPost]:
    """List the posts that an entry's change has ended, or else those that it would end."""
    made = find_made_change(state.entry) if CHANGED in state.taken else None
    if made and "posts" in made.details:
        return [EndedPost(*post) for post in made.details["posts"]]
    request = read_request(state)
    if request is None:
        return []
    if REQUESTED not in state.taken or not (state.closed or request.is_made):
        return list_ended_posts(request, state.on)
    requested_on = state.taken[REQUESTED].on
    posts = list_ended_posts(request, requested_on)
    if not posts and request.is_made:
        # A change that was made directly on the day of the request has ended the posts on the day before.
        return list_ended_posts(request, requested_on - ONE_DAY)
    return posts


def _name_committee(state: EntryState, reader: PlaceholderReader) -> str:
    """Name the committee of the street or unit, which is the entry's own organisation if that entered the request."""
    names = reader.places.name_keeper(state, REQUESTED)
    is_own = names.get("above") == names.get("top")
    return names.get("office" if is_own else "above", "")
