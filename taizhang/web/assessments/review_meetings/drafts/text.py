"""Arrange the facts of a self-report under the usual headings, with marked gaps for what only the secretary knows."""

from collections.abc import Mapping, Sequence
from itertools import chain
from typing import Any, NamedTuple

from django.utils.translation import gettext

from taizhang.core.language import join_sentences
from taizhang.domain.assessments.scores.report_sentences import mark_gap
from taizhang.kernel.errors import N_
from taizhang.web.assessments.review_meetings.drafts.facts import EARLIER_FINDINGS, Fact, list_facts
from taizhang.web.assessments.review_meetings.drafts.matters import list_matters
from taizhang.web.ui.pages import PageRequest

MOST_ALIKE = 4  # The most matters of one kind that are quoted, so that a draft leaves room within its length limit.
NUMBERS = (N_("(1) {heading}"), N_("(2) {heading}"), N_("(3) {heading}"), N_("(4) {heading}"), N_("(5) {heading}"))
INTRODUCTION = ("members", "branches")


class Topic(NamedTuple):
    """A paragraph of the draft: its heading, the codes of its facts in order, and what it asks the secretary to add.

    A topic without facts is left out, unless it has an `empty_gap` to ask instead.
    """

    heading: str
    codes: str
    gap: str = ""
    empty_gap: str = ""


class Draft(NamedTuple):
    """The drafted text of a self-report, and the facts that it states or counts, in their order."""

    text: str
    facts: Sequence[Fact]


OWN_WORK = N_("one or two things that you led yourself, and what came of them")
NEXT_STEPS = N_("what you will do about these problems next year, and by when")
# The headings of a report, each with its topics.
OUTLINE: Mapping[str, Sequence[Topic]] = {
    N_("I. What I did"): (
        Topic(
            N_("Responsibility for Party building."),
            "duties owed unrecorded explained waiting waiver_pending waived excused nothing_left early points kept",
            OWN_WORK,
            OWN_WORK,
        ),
        Topic(
            N_("Meetings and activities."),
            "held kinds combined_kinds attendance theme_days lectures themed themes served",
            empty_gap=N_("the meetings and activities that were held; none has an approved record yet"),
        ),
        Topic(N_("Members and dues."), "recruited confirmed activists candidates moved_in moved_out dues some_dues"),
        Topic(N_("Decisions carried out."), "decided"),
        Topic(N_("Honours and awards."), "award honour"),
    ),
    N_("II. Problems"): (
        Topic(N_("Last year's comment."), "comment", N_("what was done about the comment, and with what result")),
        Topic(N_("Last year's findings."), f"{EARLIER_FINDINGS} earlier_finding"),
        Topic(
            N_("This year's shortcomings."),
            "findings_open findings_closed finding overdue_commitment unrecorded_of explained_of made_up entered_late "
            "false_record doubted arrears causes",
            N_("the reasons, and other shortcomings that you see"),
            N_("the main shortcomings that you see, and their reasons"),
        ),
    ),
    N_("III. Next steps"): (
        Topic(N_("Unfinished work."), "measures commitment open_decision election elections"),
        Topic(N_("Further plans."), "", empty_gap=NEXT_STEPS),
    ),
}


def draft_report(request: PageRequest, report: Any) -> Draft:
    """Draft a self-report from the records that the user may see, in the user's language."""
    known = [*list_facts(request, report), *list_matters(request, report)]
    facts = [fact for fact in known if fact.code in INTRODUCTION]
    opening = gettext("This is my report on Party building in {year}.").format(year=report.meeting.year)
    lines = [join_sentences(*(fact.words for fact in facts), opening)]
    for heading, topics in OUTLINE.items():
        paragraphs = {}
        for topic in topics:
            kinds = [[fact for fact in known if fact.code == code] for code in topic.codes.split()]
            facts += chain.from_iterable(kinds)
            if paragraph := _write_paragraph(topic, kinds):
                paragraphs[gettext(topic.heading)] = paragraph
        lines += ["", gettext(heading), *_number(paragraphs)]
    return Draft("\n".join(lines), facts)


def _write_paragraph(topic: Topic, kinds: Sequence[Sequence[Fact]]) -> str:
    """Join the facts of each kind and the topic's gap. A long list is cut, and says how many it left out."""
    sentences = []
    for alike in kinds:
        sentences += [fact.words for fact in alike[:MOST_ALIKE]]
        if others := alike[MOST_ALIKE:]:
            sentences.append(gettext("There are {count} more of these.").format(count=len(others)))
    gap = topic.gap if sentences else topic.empty_gap
    return join_sentences(*sentences, mark_gap(gettext(gap)) if gap else "")


def _number(paragraphs: Mapping[str, str]) -> list[str]:
    """Begin each paragraph with its numbered heading, unless it is the only one."""
    if len(paragraphs) == 1:
        return list(paragraphs.values())
    return [
        join_sentences(gettext(number).format(heading=heading), paragraph)
        for number, (heading, paragraph) in zip(NUMBERS, paragraphs.items(), strict=False)
    ]
