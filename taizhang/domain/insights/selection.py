"""The table of the finders for each section and topic. Pages, digests and documents all call `list_insights`."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from taizhang.domain.insights.finders import (
    achievements,
    changes,
    comments,
    gaps,
    grades,
    grave,
    judgements,
    programme,
    quality,
    supervision,
    tours,
    waiting,
    years,
)
from taizhang.domain.insights.insight import Insight, Section
from taizhang.domain.insights.survey import Situation

type Finder = Callable[[Situation], Iterable[Insight]]
GENERAL = "general"
GENERAL_FINDERS: Mapping[Section, Sequence[Finder]] = {
    Section.JUDGEMENT: [judgements.judge_duties],
    Section.CHANGES: [changes.find_change, changes.find_trend],
    Section.EVENTS: [changes.find_events],
    Section.ACHIEVEMENTS: [
        achievements.find_covered,
        achievements.find_units_ahead,
        achievements.find_recovered,
        achievements.find_programme_progress,
        achievements.find_rectified,
    ],
    Section.PROBLEMS: [
        grave.find_grave_problems,
        gaps.find_gaps,
        quality.find_late_entries,
        quality.find_low_attendance,
        waiting.find_slow_reviews,
        waiting.find_overdue_findings,
        waiting.find_overdue_items,
        waiting.find_overdue_elections,
        waiting.find_overdue_probations,
    ],
    Section.COMMENTS: [comments.find_comments],
    Section.REQUIREMENTS: [judgements.find_upcoming],  # Besides the demands that follow from the problems.
}
# What a kind of document is about. A topic replaces the general finders of the sections that it names.
TOPICS: Mapping[str, Mapping[Section, Sequence[Finder]]] = {
    GENERAL: {},
    "week": {
        Section.JUDGEMENT: [judgements.judge_week],
        Section.CHANGES: [changes.find_progress],
        Section.ACHIEVEMENTS: [achievements.find_covered],
    },
    "supervision": {
        Section.JUDGEMENT: [supervision.judge_visits],
        Section.EVENTS: [supervision.describe_visits, supervision.describe_origins, supervision.describe_states],
        Section.ACHIEVEMENTS: [supervision.find_visits_without_findings, achievements.find_rectified],
        Section.PROBLEMS: [grave.find_false_records, supervision.find_kinds, supervision.find_overdue],
        Section.REQUIREMENTS: [supervision.require_corrections],
    },
    "rectification": {Section.JUDGEMENT: [supervision.judge_states], Section.PROBLEMS: []},
    "tours": {
        Section.JUDGEMENT: [tours.judge_tours],
        Section.EVENTS: [tours.describe_states],
        Section.ACHIEVEMENTS: [tours.find_practices],
        Section.PROBLEMS: [tours.find_kinds],
        Section.REQUIREMENTS: [tours.require_corrections, tours.require_coverage],
    },
    "results": {
        Section.JUDGEMENT: [grades.judge_results],
        Section.CHANGES: [grades.describe_former_lowest],
        Section.EVENTS: [grades.describe_levels],
        Section.COMMENTS: [grades.list_unit_grades],
        Section.ACHIEVEMENTS: [grades.find_praised],
        Section.PROBLEMS: [grades.find_vetoes, grades.find_low_grades, grades.find_problems],
        Section.REQUIREMENTS: [grades.require_help],
    },
    "year": {
        Section.JUDGEMENT: [years.judge_year],
        Section.CHANGES: [years.describe_former_weakest],
        Section.EVENTS: [programme.describe_theme],
        Section.COMMENTS: [programme.describe_parts],
        Section.ACHIEVEMENTS: [
            years.describe_meetings,
            years.describe_appraisals,
            years.describe_assessments,
            years.find_achievements,
        ],
        Section.PROBLEMS: [
            grades.find_vetoes,
            grades.find_low_grades,
            years.find_lasting_problems,
            years.find_recurring,
            years.find_other_problems,
        ],
        Section.REQUIREMENTS: [
            years.plan_against_low_grades,
            years.plan_against_gaps,
            years.plan_targets,
            years.plan_elections,
        ],
    },
}


def iterate_duty_insights(situation: Situation) -> Iterator[tuple[Section, list[Insight]]]:
    """Yield the insights about an office's duties in groups, each with its report section.

    The most important group comes first, so a caller that stops early avoids calculating the others.
    """
    for insight in grave.find_grave_problems(situation):
        if not insight.is_minor:
            yield Section.PROBLEMS, [insight]
    problems = [
        *gaps.find_gaps(situation),
        *quality.find_late_entries(situation),
        *waiting.find_slow_reviews(situation),
    ]
    yield Section.PROBLEMS, sorted(problems, key=lambda insight: -insight.weight)
    yield Section.ACHIEVEMENTS, list_insights(situation, Section.ACHIEVEMENTS)


# The guide to insights shows this function, so its parameters keep their names.
def list_insights(survey: Situation, section: Section, topic: str = GENERAL) -> list[Insight]:
    """List the insights for one section of a report on `topic`, ordered by descending weight.

    Insights of equal weight stay in the order in which they were found.
    """
    finders = TOPICS[topic].get(section, GENERAL_FINDERS.get(section, ()))
    return sorted((insight for find in finders for insight in find(survey)), key=lambda insight: -insight.weight)
