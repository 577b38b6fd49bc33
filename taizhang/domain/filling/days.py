"""Settle the day and the period of a form: as the user says, else as its title says, else by asking."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext

from taizhang.core.language import in_words
from taizhang.domain.duties.corrections import Aspect, describe_correction
from taizhang.domain.duties.seals import find_seal
from taizhang.domain.filling.context import Clerk, Context
from taizhang.domain.filling.dialogue import Dialogue, Question
from taizhang.domain.filling.words import get_pattern
from taizhang.domain.indicators.movements import find_roster_start
from taizhang.domain.orgs.names import not_standing
from taizhang.domain.orgs.past_places import find_nearest_place
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.filling.structure import FormSheet
from taizhang.kernel.period_kind import Kind
from taizhang.kernel.period_words import read_period
from taizhang.kernel.periods import Period, Span, days_in_month
from taizhang.kernel.tables.corrections import Role
from taizhang.kernel.tables.values import read_exact_day
from taizhang.kernel.tables.vocabulary import plain_word

OFFERED_KINDS = (Kind.MONTH, Kind.QUARTER, Kind.HALF, Kind.YEAR)


def build_context(sheets: Sequence[FormSheet], dialogue: Dialogue, clerk: Clerk) -> Context:
    """Return the office, the day and the period. A period that has ended is counted on its last day."""
    today, office = clerk.by.on, clerk.get_office(dialogue.get("organization"))
    first = min(today, max(find_roster_start(), find_nearest_place(office.organization_id, date.min).starts_on))
    period = read_period(dialogue.get("period")) if dialogue.get("period") else None
    known_on = read_exact_day(dialogue.get("day"), today) if dialogue.get("day") else today
    titled = _find_titled_period(sheets)
    if dialogue.get("day"):
        day = known_on
    elif period:
        day = _find_closing_day(period, today)
    else:
        named = _find_titled_day(sheets) or (_find_closing_day(titled, today) if titled else today)
        day = _accept_named_day(named, first, today, dialogue)
    _require_recorded(day, first, today)
    if period:
        _require_recorded(_find_closing_day(period, known_on), first, known_on)
    elif titled and first <= titled.last and titled.first <= known_on:
        period = titled
    place = find_nearest_place(office.organization_id, day)
    if not place.holds(day):
        raise not_standing(office.organization_id, day)
    seal = find_seal(place.path, Span(day, day))
    if seal and (correction := describe_correction(seal, place.path, list(Aspect))):
        dialogue.notes.append(correction)
    return Context(clerk, place, day, known_on, period)


def list_periods(on: date) -> list[Period]:
    """List the running and the last month, quarter, half and year, as far as there are records of them."""
    first = find_roster_start()
    running = (Period.containing(on, kind) for kind in OFFERED_KINDS)
    return [period for current in running for period in (current, current.previous) if period.last >= first]


def ask_period(context: Context, dialogue: Dialogue) -> None:
    """Ask for the period, once."""
    if all(question.key != "period" for question in dialogue.questions):
        options = {str(period): in_words(period) for period in list_periods(context.known_on)}
        dialogue.ask(Question("period", gettext("Which period does this form cover?"), options))


def _find_closing_day(period: Period, today: date) -> date:
    return today if period.contains(today) else period.last


def _accept_named_day(named: date, first: date, today: date, dialogue: Dialogue) -> date:
    if first <= named <= today:
        if named != today:
            dialogue.tell(gettext("The form asks about {day}, so that day is used.").format(day=date_format(named)))
        return named
    text = gettext("The form asks about {day}, of which there are no records. Which day should be used instead?")
    dialogue.ask(Question("day", text.format(day=date_format(named)), {today.isoformat(): date_format(today)}))
    return today


def _require_recorded(day: date, first: date, last: date) -> None:
    if not first <= day <= last:
        raise Refused(
            N_("There are no records as of {day}."),
            N_("Choose a day or a period from {first} to {last}."),
            code="filling.day",
            day=day,
            first=first,
            last=last,
        )


def _find_titled_period(sheets: Sequence[FormSheet]) -> Period | None:
    """Return the period that the titles name, if they name exactly one and all of it can be read."""
    pattern = get_pattern("titled_period")
    titles = get_pattern("titled_day").sub("", "\n".join(plain_word(sheet.title) for sheet in sheets))
    named = set(pattern.findall(titles))
    with suppress(Refused):
        period = read_period(named.pop()) if len(named) == 1 else None
        if period and not (period.kind is Kind.YEAR and get_pattern("shorter_period").search(titles)):
            return period
    return None


def _find_titled_day(sheets: Sequence[FormSheet]) -> date | None:
    """Return the day that a title or a note names, as in 截至2018年3月底."""
    rows = (form.sheet.rows[row - 1] for form in sheets for row, role in form.roles.items() if role is not Role.DATA)
    text = "\n".join(plain_word(cell) for cells in rows for cell in cells if isinstance(cell, str))
    if match := get_pattern("titled_day").search(text):
        year, month = int(match[1]), int(match[2] or 12)
        with suppress(ValueError):
            return date(year, month, int(match[3] or days_in_month(year, month)))
    return None
