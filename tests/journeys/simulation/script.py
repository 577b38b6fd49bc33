"""Draw the events of a seed, and shorten a list of events that fails."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from random import Random
from typing import NamedTuple

from taizhang.kernel.periods import add_months
from tests.journeys.simulation.events import load_events
from tests.journeys.simulation.events.periods import plan_closing
from tests.journeys.simulation.model import ONE_DAY, list_days
from tests.journeys.simulation.stories import STORIES, plan_story

MONTHLY = ("record_gathering", "collect_dues", "approve_records")  # No seed switches these off.
FREQUENCIES = (0, 0, 0.3, 0.3, 0.5, 0.5, 2)  # A seed multiplies the usual frequency of each kind by one of these.
OF_PROCEDURES = (".admissions", ".transfers")  # modules of events
OF_OUTCOMES = (".outcomes",)
OF_LISTS = (".lists",)
OF_MATTERS = (".matters",)
OF_OVERLAPS = (".overlaps", ".results", ".round_trips")
STORY_TURNS = (True, True, False)  # A story takes these turns, so two consecutive seeds have all stories.
OFFICE_HOURS = range(8 * 60, 21 * 60)  # minutes of the day


class Step(NamedTuple):
    """An event at a minute. Its choices depend on that minute and on the seed, but not on the other steps."""

    moment: str
    event: str


@dataclass(frozen=True)
class Script:
    """All that decides the course of a simulation."""

    seed: int
    first_day: str
    last_day: str
    steps: list[Step]


def list_toured_events() -> list[str]:
    """List the kinds of the tour. The others need each other, so their own tests order them."""
    others = OF_PROCEDURES + OF_OUTCOMES + OF_MATTERS + OF_OVERLAPS + OF_LISTS
    return [name for name, event in load_events().items() if not event.is_of(others)]


def draw_script(seed: int, months: int) -> Script:
    """Draw some months of all kinds of event, and some stories."""
    script = _draw_months(seed, months, list(load_events()), STORIES)
    # The first lock ends the chance to enter an opening balance, and without one a street seldom has money to spend.
    start = {"00:30": "adopt_procedures", "00:40": "enter_opening_balance"}
    steps = [Step(f"{script.first_day} {moment}", name) for moment, name in start.items()]
    return replace(script, steps=[*steps, *script.steps])


def _draw_months(seed: int, months: int, kinds: list[str], stories: Sequence[str] = ()) -> Script:
    """Draw some months that begin shortly before the end of a year, so that even a few of them include a lock."""
    random = Random(seed)
    first = add_months(date(2019, 1, 1), -random.randint(1, min(max(months // 2, 1), 6)))
    last = add_months(first, months) - ONE_DAY
    days = list(list_days(first, last))
    steps = {}
    told = [story for number, story in enumerate(stories) if STORY_TURNS[(seed + number) % len(STORY_TURNS)]]
    drawn = (*_draw_routine(days, random), *_draw_events(days, kinds, random), *_draw_stories(days, told, random))
    for day, name in drawn:
        free = [minute for minute in random.sample(OFFICE_HOURS, 20) if _write_moment(day, minute) not in steps]
        steps[_write_moment(day, free[0])] = name
    for day in (day for day in days if day.day == 1):
        steps[_write_moment(day, 60)] = "begin_month"
        steps[_write_moment(day, 7 * 60)] = "fill_vacancies"
    return cut_script(Script(seed, str(first), str(last), sorted(map(Step._make, steps.items()))), last)


def draw_tour(seed: int) -> Script:
    """Draw a winter that has each kind of event once more, and then all that may follow it."""
    script = _draw_months(seed, 4, list_toured_events())
    random = Random(seed)
    steps = {}
    for name in list_toured_events():
        event = load_events()[name]
        day = date.fromisoformat(script.first_day) + timedelta(days=random.randrange(20, 110))
        for number, step in enumerate((name, *event.then) if event.times else ()):
            steps[_write_moment(day + number * ONE_DAY, random.choice(OFFICE_HOURS))] = step
    return replace(script, steps=sorted(map(Step._make, (steps | dict(script.steps)).items())))


def cut_script(script: Script, last: date) -> Script:
    return replace(script, last_day=str(last), steps=[step for step in script.steps if step.moment < f"{last} 24"])


def shorten(script: Script, fails: Callable[[Script], bool]) -> Script:
    """Leave out whole kinds of event and then single steps, until the script passes without any further one."""

    def keep_kinds(kinds: list[str]) -> Script:
        return replace(script, steps=[step for step in script.steps if step.event in kinds])

    kinds = _minimize(sorted({step.event for step in script.steps}), lambda kinds: fails(keep_kinds(kinds)))
    return replace(script, steps=_minimize(keep_kinds(kinds).steps, lambda steps: fails(replace(script, steps=steps))))


def _minimize(items: list, fails: Callable[[list], bool]) -> list:
    """Remove ever smaller runs of items while the rest still fails, as in delta debugging."""
    size = len(items)
    while items:
        size = (size + 1) // 2
        before = len(items)
        for start in reversed(range(0, before, size)):
            rest = items[:start] + items[start + size :]
            if fails(rest):
                items = rest
        if size == 1 and len(items) == before:
            break
    return items


def _draw_routine(days: list[date], random: Random) -> Iterator[tuple[date, str]]:
    for month in (day for day in days if day.day == 1):
        yield from ((month.replace(day=random.randint(1, 28)), name) for name in MONTHLY)
        yield from ((month.replace(day=day), name) for day, name in plan_closing(month.month, random))


def _draw_events(days: list[date], kinds: list[str], random: Random) -> Iterator[tuple[date, str]]:
    """Prefer the first and last days of months, and the months around the end of a year."""
    weights = [
        (4 if 1 in {day.day, (day + ONE_DAY).day} else 1) * (3 if day.month in {12, 1, 2} else 1) for day in days
    ]
    for name in kinds:
        event = load_events()[name]
        times = event.times * random.choice(FREQUENCIES) * len(days) / 365
        for first in random.choices(days, weights, k=int(times + random.random())):
            yield first, name
            day = first
            for follower in event.then:
                day += timedelta(days=random.choice([0, 1, 3, 10, 25]))
                if random.random() < 0.5:
                    yield day, follower


def _draw_stories(days: list[date], stories: Sequence[str], random: Random) -> Iterator[tuple[date, str]]:
    for story in stories:
        first = random.choice(days)
        yield from ((first + later, name) for later, name in plan_story(story))


def _write_moment(day: date, minute: int) -> str:
    return f"{datetime.combine(day, time(*divmod(minute, 60))):%Y-%m-%d %H:%M}"
