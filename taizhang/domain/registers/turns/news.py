"""Describe what has happened to an entry, as an action hands it to `messages.py`."""

from collections.abc import Collection, Container
from dataclasses import dataclass
from uuid import UUID

from taizhang.core.actor import Actor
from taizhang.core.language import in_site_language
from taizhang.domain.duties.packfile.definitions import Wording
from taizhang.domain.notices.kinds import About, Kind
from taizhang.domain.registers.catalogue.sealing import BEFORE_STEP, label_openly
from taizhang.domain.registers.models import Correction, Entry, LogRow, StepTaken
from taizhang.domain.registers.models.entries import Proposal
from taizhang.kernel.errors import N_, Word

ENTRY = "/registers/entries/{}/"
REGISTER = "/registers/{}/"
MOST_SINGLE = 3  # entries that the notices of one action name to a person
IS_SEALED = "is_sealed"  # the value that marks a notice whose words name nothing that was typed
SEALED_REASON = Word(N_("The reason is shown with the entry."))
PROPOSALS: dict[str, str] = {
    Proposal.CORRECTION: N_("Correction of {step}"),
    Proposal.REVOCATION: N_("Request to undo {step}"),
    Proposal.REMOVAL: N_("Request for removal"),
}

Subject = Entry | StepTaken | LogRow | Correction


@dataclass(frozen=True, slots=True)
class News:
    """One thing that some people are to hear. Without an `outcome`, its words follow from the kind and the subject."""

    people: Collection[UUID | None]
    kind: Kind
    subject: Subject
    by: Actor
    outcome: Wording | None = None
    organization_id: UUID | None = None  # for which the people hear of a new entry, which may name it as a party
    former_name: str = ""  # of the entry, for people who can no longer read it

    @property
    def entry(self) -> Entry:
        """The entry that it concerns."""
        return get_entry(self.subject)


def get_entry(subject: Subject) -> Entry:
    """Return the entry to which something belongs."""
    return subject if isinstance(subject, Entry) else subject.entry


def describe(subject: Subject, sealed: Container[UUID] | None = None) -> About:
    """Return something as notices name it: without values, and an entry with personal details by its number."""
    entry = get_entry(subject)
    name = label_openly(entry, sealed)
    definition = entry.register.definition
    if isinstance(subject, LogRow):
        return About("logrow", subject.pk, f"{name}{BEFORE_STEP}{definition.logs[subject.log].label.zh} {subject.on}")
    if isinstance(subject, StepTaken):
        step = definition.steps[subject.step].label.zh
        part = in_site_language(PROPOSALS[subject.proposes]).format(step=step) if subject.proposes else step
        return About("step", subject.pk, f"{name}{BEFORE_STEP}{part}")
    if isinstance(subject, Correction):
        fields = "、".join(definition.fields[code].label.zh for code in subject.fields)
        return About("correction", subject.pk, f"{name}{BEFORE_STEP}{fields}")
    return About("entry", entry.pk, name)


def build_link(subject: Subject) -> str:
    """Return the address at which something is shown."""
    return ENTRY.format(get_entry(subject).pk) + (f"#log-{subject.log}" if isinstance(subject, LogRow) else "")
