"""The sentences in which a self-report states its facts, and the gaps that it leaves for its author."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.conf import settings
from django.utils.formats import date_format
from django.utils.translation import gettext, override

from taizhang.kernel.errors import N_

# The wording of each sentence, in the order of a report. A submitted report stores only codes and values, so a
# sentence that is to say something else needs a new code.
SENTENCE_TEXTS: Mapping[str, str] = {
    "members": N_("On {last}, we had {count} members."),
    "branches": N_("There are {count} branches below us."),
    "duties": N_("Of {owed} duties due from {first} to {last}, {met} were completed, {on_time} of them on time."),
    "owed": N_("From {first} to {last}, {owed} duties were due."),
    "early": N_("A further {count} duties that are due later were completed early."),
    "made_up": N_("{made_up} of the completed duties were made up for after their due day."),
    "entered_late": N_("{entered_late} of the completed duties were recorded after the deadline."),
    "excused": N_("{excused} of the completed duties count as on time after an objection."),
    "false_record": N_("{false_record} duties do not count as completed, because their records were found false."),
    "doubted": N_("{doubted} duties do not count as completed, because their records are in doubt."),
    "unrecorded": N_("{unrecorded} duties have not been recorded."),
    "explained": N_("{count} of these were not held, and the reasons have been reported."),
    "waiting": N_("{waiting} duties are recorded and await review."),
    "waiver_pending": N_("The waivers of {waiver_pending} duties await confirmation."),
    "waived": N_("{waived} duties were waived and are not included in the number due."),
    "held": N_("We held {count} meetings and activities."),
    "kinds": N_("They include {kinds}."),
    "combined_kinds": N_("They include {kinds}, some of which were held together."),
    "attendance": N_("Expected attendances: {expected}. Actual attendances: {present}."),
    "theme_days": N_("The subjects of our theme days included {subjects}."),
    "lectures": N_("The subjects of our lectures included {subjects}."),
    "themed": N_("We held {count} activities on the themes of {themes}."),
    "served": N_("We served residents {count} times."),
    "recruited": N_("We admitted {count} members."),
    "confirmed": N_("{count} of our members were confirmed as full members during the year."),
    "activists": N_("We have {count} prospective members."),
    "candidates": N_("We have {count} candidates for admission."),
    "moved_in": N_("{count} members were transferred to us."),
    "moved_out": N_("{count} members were transferred away."),
    "dues": N_("We collected {amount} yuan in dues."),
    "some_dues": N_("The dues recorded as collected come to {amount} yuan; some months have no recorded amount."),
    "arrears": N_("Dues of {amount} yuan have not been paid yet."),
    "points": N_("Organisation points for the year: {points}."),
    "findings_closed": N_("In {year}, {count} findings were raised, and all have been corrected."),
    "findings_open": N_("In {year}, {count} findings were raised, of which {open} are not closed yet."),
    "unrecorded_of": N_("{institution}: {missing} of {owed} have no record yet."),
    "explained_of": N_("{institution}: {missing} of {owed} were not held."),
    "nothing_left": N_("All duties that were due are complete."),
    "causes": N_("The main causes that lower the yearly assessment: {causes}."),
    "election": N_("Our term ends within six months or has ended, so an election must be prepared."),
    "elections": N_("{count} organisations must prepare an election."),
    # Only reports that were submitted with an earlier version have these three.
    "themes": N_("Our activities on special themes were: {themes}."),
    "gatherings": N_("Gatherings recorded and approved: {gatherings}."),
    "left": N_("{institution}: {missing} of {owed} not completed."),
}
DAY_FIELDS = ("first", "last")
GAP = N_("[To add: {what}]")


@dataclass(frozen=True, slots=True)
class ReportSentence:
    """One generated sentence of a self-report, as a code and its values.

    `institution` is the code of the requirement that the sentence is about, or "". `term` is the code of the indicator
    that lists the sentence's rows and decides who may read it, or "" for a sentence on duties, points or the score.
    """

    code: str
    values: Mapping[str, Any]
    institution: str = ""
    term: str = ""

    def words(self) -> str:
        """Return the sentence in the user's language."""
        return gettext(SENTENCE_TEXTS[self.code]).format(
            **{name: _format_value(name, value) for name, value in self.values.items()}
        )

    def as_json(self) -> dict[str, Any]:
        """Return the sentence as JSON data for storing."""
        return {"code": self.code, "values": dict(self.values), "institution": self.institution, "term": self.term}


def read_self_report(kept: list[dict[str, Any]]) -> list[ReportSentence]:
    """Rebuild the sentences of a submitted self-report from their stored JSON data."""
    return [ReportSentence(**stored) for stored in kept]


def predates_headings(kept: list[dict[str, Any]]) -> bool:
    """Check whether a report's stored sentences come from a version whose drafts had no headings."""
    return any("term" not in stored for stored in kept)


def mark_gap(what: str) -> str:
    """Return the marked gap that asks the author of a self-report to add `what`."""
    return gettext(GAP).format(what=what)


def find_gaps(text: str) -> list[str]:
    """Return the marked gaps that are left in a self-report, in whichever language it was drafted."""
    patterns = []
    for language, _name in settings.LANGUAGES:
        with override(language):
            opening, closing = map(re.escape, gettext(GAP).split("{what}"))
        patterns.append(f"{opening}[^{closing}\n]*{closing}?")
    return re.findall("|".join(patterns), text)


def _format_value(name: str, value: Any) -> Any:
    """Format a value for display; days are stored as 2018-05-31."""
    return date_format(date.fromisoformat(value)) if name in DAY_FIELDS else value
