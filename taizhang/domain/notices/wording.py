"""The text and urgency of each kind of notice."""

from collections.abc import Mapping

from taizhang.domain.notices.kinds import Kind, NoticeRule
from taizhang.kernel.errors import N_

RULES: Mapping[Kind, NoticeRule] = {
    Kind.RETURNED: NoticeRule(N_("Record sent back"), N_("The record “{about}” was returned: {because}")),
    Kind.DOUBTED: NoticeRule(
        N_("Record in doubt"),
        N_("“{about}” leaves duties in doubt, which do not count as met: {because}. Open it to see what is needed."),
    ),
    Kind.APPROVAL_REVOKED: NoticeRule(N_("Approval revoked"), N_("The approval of “{about}” was revoked: {because}")),
    Kind.CORRECTION_ACCEPTED: NoticeRule(
        N_("Correction accepted"), N_("The record “{about}” was corrected as requested.")
    ),
    Kind.CORRECTION_RETURNED: NoticeRule(
        N_("Correction sent back"), N_("The request to correct “{about}” was returned: {because}")
    ),
    Kind.WAIVED: NoticeRule(
        N_("Duty waived"), N_("The duty “{about}” has been waived. You do not need to do it: {because}")
    ),
    Kind.UNWAIVED: NoticeRule(
        N_("Waiver revoked"),
        N_("The waiver for the duty “{about}” was revoked. You still need to complete it: {because}"),
    ),
    Kind.NOT_WAIVED: NoticeRule(
        N_("Duty not waived"), N_("The waiver of “{about}” was refused. You still need to complete it: {because}")
    ),
    Kind.WAIVERS_CONFIRMED: NoticeRule(
        N_("Waivers approved"), N_("{name} approved {count} of the waivers for “{about}”.")
    ),
    Kind.WAIVERS_REFUSED: NoticeRule(
        N_("Waivers refused"), N_("{name} refused {count} of the waivers for “{about}”: {because}")
    ),
    Kind.EXEMPTIONS_CONFIRMED: NoticeRule(
        N_("Exemptions approved"), N_("The office above agreed that {count} members of {about} need not attend.")
    ),
    Kind.EXEMPTIONS_REFUSED: NoticeRule(
        N_("Exemptions not approved"),
        N_("The {count} exempt members of {about} were not approved. Correct the list to ask again: {because}"),
    ),
    Kind.EXEMPTIONS_UNDECIDED: NoticeRule(
        N_("Decision about exemptions withdrawn"),
        N_("The office above will decide again about the exempt members of {about}."),
    ),
    Kind.EXPLAINED: NoticeRule(
        N_("Duty that cannot be completed"), N_("{organization} says it can no longer complete “{about}”: {because}")
    ),
    Kind.EXPLANATION_ANSWERED: NoticeRule(
        N_("Explanation answered"), N_("The office above answered about “{about}”: {because}")
    ),
    Kind.POINTS_REVERSED: NoticeRule(
        N_("Points reversed"), N_("{amount} points for “{about}” were corrected: {because}")
    ),
    Kind.PACK_PUBLISHED: NoticeRule(
        N_("Rules published"), N_("The rule pack “{about}” has been published. It is in force from {from_on}.")
    ),
    Kind.GRANTED: NoticeRule(
        N_("Role given"),
        N_("You have the role {role} for {about} from {from_on}."),
        urgent=True,
        because=N_("You should know immediately what permissions you have, so that you can report any mistakes."),
    ),
    Kind.GRANT_ENDED: NoticeRule(
        N_("Role ended"), N_("Your role {role} for {about} is ending. The last day is {last_on}.")
    ),
    Kind.SIGN_IN_CHANGED: NoticeRule(
        N_("Password set"),
        N_("{name} has reset your password. If you did not ask for this, tell the security administrator immediately."),
        urgent=True,
        safety=True,
        because=N_("Someone else may be using your account."),
    ),
    Kind.GRANT_LAPSED: NoticeRule(
        N_("Role ended with a post"),
        N_("The role {role} of {name} for {about} has ended, because the post or membership has ended."),
    ),
    Kind.ADMINISTRATOR_LEFT: NoticeRule(
        N_("Administrator left"), N_("{name} is no longer a member here, but still has the role {role}. Check it.")
    ),
    Kind.RECOVERY_REQUESTED: NoticeRule(
        N_("Account recovery to review"),
        N_("{name} wants to recover the account “{about}” and needs a second person."),
        urgent=True,
        because=N_("Someone cannot sign in until this is answered."),
    ),
    Kind.RECOVERY_CONFIRMED: NoticeRule(
        N_("Account recovery approved"), N_("{name} approved the recovery of the account “{about}”.")
    ),
    Kind.FACTOR_REMOVED: NoticeRule(
        N_("Authenticator app removed"),
        N_("{name} removed your authenticator app. If you did not ask for this, call your office immediately."),
        urgent=True,
        safety=True,
        because=N_("Someone else may be using your account."),
    ),
    Kind.IDENTITY_LINKED: NoticeRule(
        N_("Another way to sign in"),
        N_("Your account can now be opened with {about}. If this was not you, unlink it and change your password."),
        urgent=True,
        safety=True,
        because=N_("Someone else may be using your account."),
    ),
    Kind.KEY_REVOKED: NoticeRule(
        N_("Key revoked"),
        N_("{name} revoked your API key “{about}”. The program that used it no longer has access."),
        urgent=True,
        because=N_("The program has stopped working, and someone else may have obtained the key."),
    ),
    Kind.CIRCULAR: NoticeRule(N_("Circular"), N_("{issuer} issued “{about}”.")),
    Kind.RECALLED: NoticeRule(N_("Circular recalled"), N_("{issuer} recalled “{about}”: {because}")),
    Kind.REPORT_TO_CHECK: NoticeRule(N_("Report to check"), N_("{name} asks you to check “{about}”.")),
    Kind.REPORT_TO_SIGN: NoticeRule(N_("Report to sign"), N_("{name} asks you to sign “{about}”.")),
    Kind.REPORT_TO_ISSUE: NoticeRule(N_("Report to issue"), N_("“{about}” has been signed. You can issue it.")),
    Kind.REGISTER_APPROVED: NoticeRule(N_("Register approved"), N_("{name} approved the register “{about}”.")),
    Kind.REGISTER_ISSUED: NoticeRule(
        N_("Register to fill in"),
        N_("{issuer} asks for the register “{about}” until {last_on}. If you have nothing to add, do nothing."),
    ),
    Kind.REGISTER_RETURNED: NoticeRule(N_("Register sent back"), N_("{name} returned “{about}”: {because}")),
    Kind.REPORT_RETURNED: NoticeRule(N_("Report sent back"), N_("{name} returned “{about}”: {because}")),
    Kind.CASE_OPENED: NoticeRule(N_("Case to answer"), N_("Answer “{about}” by {due_on}.")),
    Kind.CASE_ANSWERED: NoticeRule(N_("Case answered"), N_("“{about}” has been answered.")),
    Kind.HELP_OFFERED: NoticeRule(
        N_("Help offered"),
        N_(
            "The branch has a red light, so the office above is offering help ({about}). The "
            "branch does not need to do anything else for this."
        ),
    ),
    Kind.FORM_SENT: NoticeRule(N_("Form to fill in"), N_("{issuer} sent the form “{about}”. Fill it in by {due_on}.")),
    Kind.FORM_WITHDRAWN: NoticeRule(
        N_("Form withdrawn"), N_("The form “{about}” has been withdrawn. You do not need to fill it in.")
    ),
    Kind.ASSIGNED: NoticeRule(N_("New assignment"), N_("To be done by {due_on}: {about}")),
    Kind.ASSIGNMENT_ANSWERED: NoticeRule(
        N_("Assignment answered"), N_("{done} of {owed} organisations have answered “{about}”.")
    ),
    Kind.ASSIGNMENT_EXTENDED: NoticeRule(N_("Assignment extended"), N_("“{about}” is now due by {due_on}.")),
    Kind.ASSIGNMENT_RETURNED: NoticeRule(
        N_("Answer sent back"), N_("The answer to “{about}” was sent back: {because}")
    ),
    Kind.ASSIGNMENT_WITHDRAWN: NoticeRule(
        N_("Assignment withdrawn"), N_("“{about}” is no longer to be done: {because}")
    ),
    Kind.VISIT_PLANNED: NoticeRule(N_("Visit planned"), N_("A visit is planned on {visit_on}: {about}.")),
    Kind.VISIT_CANCELLED: NoticeRule(
        N_("Visit cancelled"),
        N_("The visit on {visit_on} has been cancelled: {about}."),
        urgent=True,
        because=N_("Branches should not wait for visitors who are not coming."),
    ),
    Kind.VISIT_CONCLUDED: NoticeRule(
        N_("Visit concluded"), N_("The visit on {visit_on} has been concluded: {about}. You can view the observations.")
    ),
    Kind.SUPERVISED: NoticeRule(N_("Supervision group"), N_("{group} supervises {about} from {from_on}.")),
    Kind.VERDICT_GIVEN: NoticeRule(
        N_("Verdict of the second look"),
        N_("The second look at “{about}” ended with: {verdict}. You can object on its page."),
        with_reason=N_(
            "The second look at “{about}” ended with: {verdict}. You can object on its page. Reason: {because}"
        ),
    ),
    Kind.VERDICT_WITHDRAWN: NoticeRule(
        N_("Verdict revoked"), N_("The verdict on “{about}” ({verdict}) was revoked. You can object on its page.")
    ),
    Kind.VERDICT_OBJECTION_ANSWERED: NoticeRule(
        N_("Objection to a verdict answered"), N_("Your objection about “{about}” was answered ({verdict}): {because}")
    ),
    Kind.SAMPLE_DRAWN: NoticeRule(N_("Records to check"), N_("Records have been drawn for you to check: {about}.")),
    Kind.SURVEY_OPENED: NoticeRule(
        N_("Survey opened"), N_("People can answer “{about}” until {due_on}. Put up its poster.")
    ),
    Kind.POLICY_SWITCHED: NoticeRule(N_("Policy changed"), N_("The policy “{about}” is now: {state}. Basis: {ground}")),
    Kind.COMMITTEE_PROPOSED: NoticeRule(
        N_("Committee proposed"), N_("{name} has sent the names of the committee of {about}.")
    ),
    Kind.PAPER_ENTERED: NoticeRule(
        N_("Paper entered"),
        N_(
            "{name} entered {count} of your branch's paper sheets. The first is “{about}” of {held_on}. Check "
            "that they are correct."
        ),
    ),
    Kind.RECORDS_IMPORTED: NoticeRule(
        N_("Meetings imported"),
        N_("{name} imported {count} of your organisation's meetings from “{about}”. You need not record them again."),
    ),
    Kind.IMPORT_TO_REVIEW: NoticeRule(
        N_("Imported meetings to review"),
        N_("{name} imported {count} meetings from “{about}”, and nobody else in that office can review them."),
    ),
    Kind.ENTRY_DAYS: NoticeRule(
        N_("Imported meetings to review"),
        N_("{name} imported {count} meetings from “{about}” after their recording deadline."),
    ),
    Kind.SCORE_PREVIEW: NoticeRule(
        N_("Results preview"), N_("The results preview for “{about}” is available. You can object until {until_on}.")
    ),
    Kind.OBJECTION_RAISED: NoticeRule(
        N_("Objection to answer"),
        N_("{name} objected to the results preview for “{about}”. The objection is waiting for an answer."),
    ),
    Kind.OBJECTION_ANSWERED: NoticeRule(
        N_("Objection answered"), N_("The objection to “{about}” has been answered: {outcome}.")
    ),
    Kind.LATENESS_EXCUSED: NoticeRule(
        N_("Excused lateness"), N_("Late duties that now count as on time after your objection to “{about}”: {count}.")
    ),
    Kind.SCORE_CHANGED: NoticeRule(N_("Result changed"), N_("Your result for “{about}” has changed.")),
    Kind.SCORE_LOWERED: NoticeRule(
        N_("Result lowered"), N_("Your result for “{about}” has been lowered. You can object until {until_on}.")
    ),
    Kind.SCORE_PUBLISHED: NoticeRule(N_("Result published"), N_("The result for “{about}” has been published.")),
    Kind.DEVIATION_PROPOSED: NoticeRule(
        N_("Second person needed"), N_("{name} proposed a special decision for “{about}”: {because}")
    ),
    Kind.DEVIATION_RETURNED: NoticeRule(
        N_("Special decision sent back"), N_("{name} returned your special decision for “{about}”: {because}")
    ),
    Kind.VETO_DECIDED: NoticeRule(
        N_("Veto for false records"), N_("{outcome} in the assessment of {about}: {because}")
    ),
    Kind.FINDING_RAISED: NoticeRule(N_("Finding to correct"), N_("Correct by {due_on}: {about}")),
    Kind.FINDING_WITHDRAWN: NoticeRule(N_("Finding withdrawn"), N_("Withdrawn: {about}. {because}")),
    Kind.FINDING_REDUCED: NoticeRule(
        N_("Objection upheld in part"),
        N_("The objection to “{about}” was upheld for {count} records, and not for the others: {because}"),
    ),
    Kind.FINDING_MAINTAINED: NoticeRule(
        N_("Finding maintained"), N_("The objection to “{about}” was not upheld: {because}")
    ),
    Kind.RECORDS_FALSE: NoticeRule(
        N_("Records found false"),
        N_("{count} records of {name} were found to be false and no longer count. An objection is possible: {about}"),
    ),
    Kind.RECORDS_CLEARED: NoticeRule(
        N_("Records no longer named as false"),
        N_("“{about}” no longer names {count} records of {name} as false: {because}"),
    ),
    Kind.FINDING_HANDED_IN: NoticeRule(
        N_("Correction to accept"), N_("Correction submitted, ready for you to accept: {about}")
    ),
    Kind.FINDING_ACCEPTED: NoticeRule(N_("Rectification accepted"), N_("Correction accepted, finding closed: {about}")),
    Kind.FINDING_RETURNED: NoticeRule(
        N_("Rectification sent back"), N_("Not fully corrected, returned: {about}. {because}")
    ),
    Kind.LETTER_ISSUED: NoticeRule(
        N_("Letter received"), N_("You received “{title}” about {about}. The deadline is {due_on}.")
    ),
    Kind.LETTER_RECALLED: NoticeRule(N_("Letter recalled"), N_("“{title}” about {about} has been recalled: {because}")),
    Kind.RELIEF_REQUESTED: NoticeRule(N_("Relief asked for"), N_("{about} asks for relief from dues for a member.")),
    Kind.RELIEF_DECIDED: NoticeRule(
        N_("Decision on relief"),
        N_("There is news about the relief that {about} asked for."),
        with_reason=N_("The request of {about} for relief from dues: {because}."),
    ),
    Kind.DUES_REMITTED: NoticeRule(
        N_("Dues to confirm"), N_("{about} sent {amount} yuan of dues. Please confirm receipt.")
    ),
    Kind.DUES_DISPUTED: NoticeRule(
        N_("Dues not confirmed"),
        N_("The receiver has not confirmed these dues: {about}"),
        with_reason=N_("The dues ({about}) were sent back: {because}"),
    ),
    Kind.POINTS_DEDUCTED: NoticeRule(
        N_("Points deducted"), N_("{amount} points were deducted for the finding {about}")
    ),
    Kind.ADVICE_WANTED: NoticeRule(N_("Your advice needed"), N_("A branch asks for your advice: {about}")),
    Kind.ADVICE_GIVEN: NoticeRule(N_("Consultation answered"), N_("The panel of experts has answered: {about}")),
    Kind.COURSE_INVITATION: NoticeRule(N_("Invitation to a course"), N_("You are invited to the course “{about}”.")),
    Kind.COURSE_UNINVITED: NoticeRule(N_("Invitation withdrawn"), N_("Your invitation to “{about}” was withdrawn.")),
    Kind.COURSE_PLACE: NoticeRule(N_("Place in a course"), N_("A place in “{about}” has become free. It is yours.")),
    Kind.COURSE_REQUEUED: NoticeRule(
        N_("Place in a course"), N_("Your place in “{about}” was given by mistake. You are on the waiting list again.")
    ),
    Kind.COURSE_CHANGED: NoticeRule(N_("Course changed"), N_("The times or the venue of “{about}” have changed.")),
    Kind.COURSE_CANCELLED: NoticeRule(
        N_("Course cancelled"),
        N_("The course “{about}” has been cancelled."),
        urgent=True,
        because=N_("Nobody should travel to a course that is not held."),
    ),
    Kind.COURSE_SHARED: NoticeRule(
        N_("Course places to allocate"), N_("Places reserved for your members in “{about}”: {count}.")
    ),
    Kind.ELECTION_CONFIRMED: NoticeRule(N_("Election approved"), N_("The result of “{about}” has been approved.")),
    Kind.APPRAISED: NoticeRule(N_("Your appraisal"), N_("You can now read your result: {about}")),
    Kind.GRADE_CORRECTED: NoticeRule(N_("Your grade was corrected"), N_("Your result has been corrected: {about}")),
    Kind.OWN_SCORE_SHOWN: NoticeRule(N_("Your score"), N_("Please check your score by {until_on}: {about}")),
    Kind.OWN_SCORE_DISPUTED: NoticeRule(
        N_("A member objects to their score"), N_("An objection waits for your answer: {about}")
    ),
    Kind.OWN_SCORE_ANSWERED: NoticeRule(
        N_("Your objection was answered"), N_("Your branch has answered your objection: {about}")
    ),
    Kind.TO_CONFIRM: NoticeRule(N_("Waiting for review"), N_("“{about}” is waiting for your review.")),
    Kind.STEP_REOPENED: NoticeRule(
        N_("Correction to review"),
        N_("{name} submitted “{about}”. The approved values count until a second person agrees."),
    ),
    Kind.STEP_RETURNED: NoticeRule(
        N_("Sent back or not approved"),
        N_("{name} did not approve “{about}”, or revoked the approval."),
        with_reason=N_("{name} returned “{about}”: {because}"),
    ),
    Kind.STEP_REVOKED: NoticeRule(N_("Approval revoked"), N_("{name} revoked the approval of “{about}”: {because}")),
    Kind.STEP_UNDONE: NoticeRule(N_("Register step undone"), N_("{name} undid “{about}”: {because}")),
    Kind.ENTRY_CONFIRMED: NoticeRule(N_("Register entry approved"), N_("{name} approved “{about}”.")),
    Kind.ENTRY_RECORDED: NoticeRule(
        N_("Recorded in a register"),
        N_("{name} recorded “{about}”."),
        with_reason=N_("{name} recorded “{about}”: {because}"),
    ),
    Kind.ENTRY_ARRIVED: NoticeRule(N_("Entry taken over"), N_("Your organisation now continues “{about}”.")),
    Kind.ENTRY_ASSIGNED: NoticeRule(N_("Entry assigned"), N_("Your organisation now continues “{about}”.")),
    Kind.ENTRY_CORRECTED: NoticeRule(N_("Entry changed"), N_("{name} changed “{about}”.")),
    Kind.ENTRY_REMOVED: NoticeRule(N_("Removed from a register"), N_("{name} removed “{about}”.")),
    Kind.ENTRIES_CHANGED: NoticeRule(
        N_("Register updated"), N_("{name} made {count} changes in “{about}” that concern your organisation.")
    ),
    Kind.MEETING_CHANGED: NoticeRule(
        N_("Record of a meeting changed"), N_("The record on which “{about}” rests has changed. Please check the step.")
    ),
    Kind.EXAM_SET: NoticeRule(N_("Exam set"), N_("You can sit the exam “{about}” until {until_on}.")),
    Kind.EXAM_WITHDRAWN: NoticeRule(N_("Exam withdrawn"), N_("The exam “{about}” has been withdrawn.")),
    Kind.EXAM_CORRECTED: NoticeRule(
        N_("Key corrected"),
        N_("The answer to a question in “{about}” was corrected, and your exam has been marked again."),
    ),
    Kind.YEAR_END: NoticeRule(
        N_("Year end"),
        N_(
            "It is time to close {about}. Check what expires at the end of the year, then write the yearly report "
            "and create the archive."
        ),
    ),
    Kind.DIGEST: NoticeRule(N_("Weekly digest"), N_("Items for you this week: {count}.")),
}


def find_rule(kind: str) -> NoticeRule:
    """Return the wording and urgency of a kind of notice."""
    return RULES[Kind(kind)]
