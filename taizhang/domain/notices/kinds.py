"""The kinds of notice, with the text and urgency of each."""

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum
from uuid import UUID

from taizhang.kernel.errors import _


class Kind(StrEnum):
    """What a notice is about."""

    RETURNED = "returned"
    WAIVED = "waived"
    UNWAIVED = "unwaived"
    EXPLAINED = "explained"
    EXPLANATION_ANSWERED = "explanation-answered"
    POINTS_REVERSED = "points-reversed"
    PACK_PUBLISHED = "pack-published"
    GRANTED = "granted"
    GRANT_ENDED = "grant-ended"
    SIGN_IN_CHANGED = "sign-in-changed"
    GRANT_LAPSED = "grant-lapsed"
    ADMINISTRATOR_LEFT = "administrator-left"
    RECOVERY_REQUESTED = "recovery-requested"
    RECOVERY_CONFIRMED = "recovery-confirmed"
    FACTOR_REMOVED = "factor-removed"
    KEY_REVOKED = "key-revoked"
    CIRCULAR = "circular"
    RECALLED = "recalled"
    CASE_OPENED = "case-opened"
    CASE_ANSWERED = "case-answered"
    HELP_OFFERED = "help-offered"
    FORM_SENT = "form-sent"
    FORM_WITHDRAWN = "form-withdrawn"
    VISIT_PLANNED = "visit-planned"
    VISIT_CANCELLED = "visit-cancelled"
    VISIT_CONCLUDED = "visit-concluded"
    SUPERVISED = "supervised"
    SAMPLE_DRAWN = "sample-drawn"
    POLICY_SWITCHED = "policy-switched"
    PAPER_ENTERED = "paper-entered"
    SCORE_PREVIEW = "score-preview"
    OBJECTION_RAISED = "objection-raised"
    OBJECTION_ANSWERED = "objection-answered"
    SCORE_PUBLISHED = "score-published"
    DEVIATION_PROPOSED = "deviation-proposed"
    FINDING_RAISED = "finding-raised"
    FINDING_WITHDRAWN = "finding-withdrawn"
    FINDING_HANDED_IN = "finding-handed-in"
    FINDING_ACCEPTED = "finding-accepted"
    FINDING_RETURNED = "finding-returned"
    LETTER_ISSUED = "letter-issued"
    LETTER_RECALLED = "letter-recalled"
    POINTS_DEDUCTED = "points-deducted"
    ADVICE_WANTED = "advice-wanted"
    ADVICE_GIVEN = "advice-given"
    TO_CONFIRM = "to-confirm"
    STEP_REOPENED = "step-reopened"
    STEP_RETURNED = "step-returned"
    DIGEST = "digest"


@dataclass(frozen=True, slots=True)
class Rule:
    """How notices of a kind read, and when they may go out.

    Every notice waits for the digest of the week. An urgent one goes out by itself, in working hours; one of safety
    at any hour. `because` says why, for the table of kinds that everyone may read.
    """

    name: str
    sentence: str  # its placeholders are {about} and the values given to `notify`
    urgent: bool = False
    safety: bool = False
    because: str = ""


RULES: Mapping[Kind, Rule] = {
    Kind.RETURNED: Rule(_("Record returned"), _("The record “{about}” was returned: {because}")),
    Kind.WAIVED: Rule(_("Duty waived"), _("The duty “{about}” has been waived. You do not need to do it: {because}")),
    Kind.UNWAIVED: Rule(
        _("Waiver revoked"),
        _("The waiver for the duty “{about}” was revoked. You still need to complete it: {because}"),
    ),
    Kind.EXPLAINED: Rule(
        _("Duty that cannot be completed"), _("{organization} says it can no longer complete “{about}”: {because}")
    ),
    Kind.EXPLANATION_ANSWERED: Rule(
        _("Explanation answered"), _("The office above answered about “{about}”: {because}")
    ),
    Kind.POINTS_REVERSED: Rule(_("Points reversed"), _("{amount} points for “{about}” were corrected: {because}")),
    Kind.PACK_PUBLISHED: Rule(
        _("Rules published"), _("The rule pack “{about}” has been published. It is in force from {from_on}.")
    ),
    Kind.GRANTED: Rule(
        _("Role given"),
        _("You have the role {role} for {about} from {from_on}."),
        urgent=True,
        because=_("You should know immediately what permissions you have, so that you can report any mistakes."),
    ),
    Kind.GRANT_ENDED: Rule(_("Role ended"), _("Your role {role} for {about} is ending. The last day is {last_on}.")),
    Kind.SIGN_IN_CHANGED: Rule(
        _("Password set"),
        _("{name} set a new password for your account. If you did not ask for this, call your office immediately."),
        urgent=True,
        safety=True,
        because=_("Someone else may be using your account."),
    ),
    Kind.GRANT_LAPSED: Rule(
        _("Role ended with a post"),
        _("The role {role} of {name} for {about} has ended, because the post or membership has ended."),
    ),
    Kind.ADMINISTRATOR_LEFT: Rule(
        _("Administrator left"), _("{name} is no longer a member here, but still has the role {role}. Check it.")
    ),
    Kind.RECOVERY_REQUESTED: Rule(
        _("Account recovery to confirm"),
        _("{name} wants to recover the account “{about}” and needs a second person."),
        urgent=True,
        because=_("Someone cannot sign in until this is answered."),
    ),
    Kind.RECOVERY_CONFIRMED: Rule(
        _("Account recovery confirmed"), _("{name} confirmed the recovery of the account “{about}”.")
    ),
    Kind.FACTOR_REMOVED: Rule(
        _("Authenticator app removed"),
        _("{name} removed your authenticator app. If you did not ask for this, call your office immediately."),
        urgent=True,
        safety=True,
        because=_("Someone else may be using your account."),
    ),
    Kind.KEY_REVOKED: Rule(
        _("Key revoked"),
        _("{name} revoked your program key “{about}”. The program that used it no longer has access."),
        urgent=True,
        because=_("The program has stopped working, and someone else may have obtained the key."),
    ),
    Kind.CIRCULAR: Rule(_("Circular"), _("{issuer} issued “{about}”.")),
    Kind.RECALLED: Rule(_("Circular recalled"), _("{issuer} recalled “{about}”: {because}")),
    Kind.CASE_OPENED: Rule(_("Case to answer"), _("Answer “{about}” by {due_on}.")),
    Kind.CASE_ANSWERED: Rule(_("Case answered"), _("“{about}” has been answered.")),
    Kind.HELP_OFFERED: Rule(
        _("Help offered"),
        _(
            "The branch has a red light, so the office above is offering help ({about}). The "
            "branch does not need to do anything else for this."
        ),
    ),
    Kind.FORM_SENT: Rule(_("Form to fill in"), _("{issuer} sent the form “{about}”. Fill it in by {due_on}.")),
    Kind.FORM_WITHDRAWN: Rule(
        _("Form withdrawn"), _("The form “{about}” has been withdrawn. You do not need to fill it in.")
    ),
    Kind.VISIT_PLANNED: Rule(_("Visit planned"), _("A visit is planned on {visit_on}: {about}.")),
    Kind.VISIT_CANCELLED: Rule(
        _("Visit cancelled"),
        _("The visit on {visit_on} has been cancelled: {about}."),
        urgent=True,
        because=_("Branches should not wait for visitors who are not coming."),
    ),
    Kind.VISIT_CONCLUDED: Rule(
        _("Visit concluded"), _("The visit on {visit_on} has been concluded: {about}. You can view the observations.")
    ),
    Kind.SUPERVISED: Rule(_("Supervision group"), _("{group} supervises {about} from {from_on}.")),
    Kind.SAMPLE_DRAWN: Rule(_("Records to check"), _("Records have been drawn for you to check: {about}.")),
    Kind.POLICY_SWITCHED: Rule(_("Policy changed"), _("The policy “{about}” is now: {state}. Basis: {ground}")),
    Kind.PAPER_ENTERED: Rule(
        _("Paper entered"),
        _(
            "{name} entered {count} of your branch's paper sheets. The first is “{about}” of {held_on}. Check "
            "that they are correct."
        ),
    ),
    Kind.SCORE_PREVIEW: Rule(
        _("Results preview"), _("The results preview for “{about}” is available. You can object until {until_on}.")
    ),
    Kind.OBJECTION_RAISED: Rule(
        _("Objection to answer"),
        _("{name} objected to the results preview for “{about}”. The objection is waiting for an answer."),
    ),
    Kind.OBJECTION_ANSWERED: Rule(
        _("Objection answered"), _("The objection to “{about}” has been answered: {outcome}.")
    ),
    Kind.SCORE_PUBLISHED: Rule(_("Result published"), _("The result for “{about}” has been published.")),
    Kind.DEVIATION_PROPOSED: Rule(
        _("Second person needed"), _("{name} proposed a special decision for “{about}”: {because}")
    ),
    Kind.FINDING_RAISED: Rule(_("Finding to correct"), _("Correct by {due_on}: {about}")),
    Kind.FINDING_WITHDRAWN: Rule(_("Finding withdrawn"), _("Withdrawn: {about}. {because}")),
    Kind.FINDING_HANDED_IN: Rule(
        _("Correction to accept"), _("Correction submitted, ready for you to accept: {about}")
    ),
    Kind.FINDING_ACCEPTED: Rule(_("Rectification accepted"), _("Correction accepted, finding closed: {about}")),
    Kind.FINDING_RETURNED: Rule(_("Rectification returned"), _("Not fully corrected, returned: {about}. {because}")),
    Kind.LETTER_ISSUED: Rule(
        _("Letter received"), _("You received “{title}” about {about}. The deadline is {due_on}.")
    ),
    Kind.LETTER_RECALLED: Rule(_("Letter recalled"), _("“{title}” about {about} has been recalled: {because}")),
    Kind.POINTS_DEDUCTED: Rule(_("Points deducted"), _("{amount} points were deducted for the finding {about}")),
    Kind.ADVICE_WANTED: Rule(_("Your advice needed"), _("A branch asks for your advice: {about}")),
    Kind.ADVICE_GIVEN: Rule(_("Consultation answered"), _("The panel of experts has answered: {about}")),
    Kind.TO_CONFIRM: Rule(_("Waiting for confirmation"), _("“{about}” is waiting for your confirmation.")),
    Kind.STEP_REOPENED: Rule(
        _("Confirmation reopened"), _("{name} corrected what “{about}” rests on. It must be confirmed again.")
    ),
    Kind.STEP_RETURNED: Rule(_("Not confirmed"), _("{name} did not confirm “{about}”, or took the confirmation back.")),
    Kind.DIGEST: Rule(_("Digest of the week"), _("Items for you this week: {count}.")),
}


def list_kinds() -> list[tuple[str, str]]:
    """Return the choices of the column; as a function, so that a new kind needs no migration."""
    return [(kind.value, kind.value) for kind in Kind]


def find_rule(kind: str) -> Rule:
    """Return the rule of a kind."""
    return RULES[Kind(kind)]


@dataclass(frozen=True, slots=True)
class About:
    """A record by its kind, its identifier and its name as people know it."""

    kind: str
    id: UUID | None
    label: str
