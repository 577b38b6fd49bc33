"""Describe a Rhythm in Chinese and English, from the same parts that drive its dates."""

from taizhang.kernel.language import localize, ordinal, plural
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.periods import month_name
from taizhang.kernel.recurrence.occurrence import Every, Offsets, WorkdayRule
from taizhang.kernel.recurrence.parts import RhythmParts

_ZH = {
    Every.WEEK: "每周",
    Every.MONTH: "每月",
    Every.QUARTER: "每季度",
    Every.HALF_YEAR: "每半年",
    Every.YEAR: "每年",
    Every.TERM: "每{years}年",
    Every.ANNIVERSARY: "每逢周年",
    Every.ONCE: "{by.year}年{by.month}月{by.day}日前",
    Every.EVENT: "每逢“{event}”",
}
_EN = {
    Every.WEEK: "a week",
    Every.MONTH: "a month",
    Every.QUARTER: "a quarter",
    Every.HALF_YEAR: "a half-year",
    Every.YEAR: "a year",
    Every.TERM: "every {years}",
    Every.ANNIVERSARY: "on each anniversary",
    Every.ONCE: "by {day}",
    Every.EVENT: "after each “{event}”",
}
# Only the event that the supplied packs use has an English translation.
_EVENTS_EN = {"支部组织生活": "gathering of the branch"}


def explain(rhythm: RhythmParts, lang: str) -> str:
    """Describe a rhythm in one line in `lang`: its frequency, then its reminders, deadlines and days of grace."""
    head = [how_often(rhythm, lang), *_when(rhythm, lang)]
    tail = [*_notice(rhythm, lang), *_dates(rhythm, lang), *_afterwards(rhythm.offsets, lang)]
    comma = localize(lang, zh="，", en=", ")
    semicolon = localize(lang, zh="；", en="; ")
    return semicolon.join([comma.join(head), *tail])


def how_often(rhythm: RhythmParts, lang: str) -> str:
    """Describe only the frequency of a recurring schedule in `lang`, such as "Once a quarter" or 每季度一次."""
    zh = _ZH[rhythm.every].format(years=rhythm.years, by=rhythm.by, event=rhythm.event)
    day = rhythm.by and f"{rhythm.by.day} {month_name(rhythm.by.month)} {rhythm.by.year}"
    event = _EVENTS_EN.get(rhythm.event, rhythm.event)
    en = _EN[rhythm.every].format(years=plural(rhythm.years, "year"), day=day, event=event)
    if rhythm.follows_term:
        zh = "每届任期"
        en = "a term"
    if rhythm.times == 1:
        return localize(lang, zh=f"{zh}一次", en=f"Once {en}")
    return localize(lang, zh=f"{zh}不少于{rhythm.times}次", en=f"At least {rhythm.times} times {en}")


def name_period(every: Every, lang: str) -> str:
    """Return the word for a calendar period as the sentence of a rule uses it, such as "month" or 每月."""
    return localize(lang, zh=_ZH[every], en=_EN[every].removeprefix("a "))


def _when(rhythm: RhythmParts, lang: str) -> list[str]:
    phrases = []
    if rhythm.months:
        phrases.append(_months(rhythm, lang))
    if rhythm.on_day:
        phrases.append(localize(lang, zh=f"固定在{rhythm.on_day}日", en=f"on the {ordinal(rhythm.on_day)}"))
    return phrases


def _months(rhythm: RhythmParts, lang: str) -> str:
    first = rhythm.months[0]
    last = rhythm.months[-1]
    if rhythm.every.kind is PeriodKind.YEAR and first != last:
        return localize(lang, zh=f"在{first}月至{last}月间", en=f"between {month_name(first)} and {month_name(last)}")
    zh = "、".join(f"{month}月" for month in rhythm.months)
    return localize(lang, zh=f"在{zh}", en="in " + ", ".join(month_name(month) for month in rhythm.months))


def _notice(rhythm: RhythmParts, lang: str) -> list[str]:
    if rhythm.every is not Every.TERM or not rhythm.notice_months:
        return []
    months = rhythm.notice_months
    return [localize(lang, zh=f"届满前{months}个月提醒", en=f"notice {plural(months, 'month')} before the term ends")]


def _dates(rhythm: RhythmParts, lang: str) -> list[str]:
    offsets = rhythm.offsets
    phrases = []
    zh, en = _name_reference_day(rhythm)
    if offsets.start is not None:
        phrases.append(_describe_offset(offsets.start, lang, zh=(zh, "开始"), en=("starts", en)))
    if offsets.due_months:
        months = offsets.due_months
        phrases.append(localize(lang, zh=f"{zh}后{months}个月内完成", en=f"due {plural(months, 'month')} after {en}"))
    if offsets.due:
        act = "完成" if offsets.due < 0 else "内完成"
        phrases.append(
            _describe_offset(offsets.due, lang, zh=("再" if offsets.due_months else zh, act), en=("due", en))
        )
    return phrases


def _describe_offset(days: int, lang: str, *, zh: tuple[str, str], en: tuple[str, str]) -> str:
    """Describe an offset of `days` from a reference day, such as "due 15 days after its end"."""
    if days == 0:
        return localize(lang, zh=f"{zh[0]}当天{zh[1]}", en=f"{en[0]} on {en[1]}")
    side_zh, side_en = ("前", "before") if days < 0 else ("后", "after")
    count = abs(days)
    return localize(
        lang, zh=f"{zh[0]}{side_zh}{count}天{zh[1]}", en=f"{en[0]} {plural(count, 'day')} {side_en} {en[1]}"
    )


def _name_reference_day(rhythm: RhythmParts) -> tuple[str, str]:
    """Return the Chinese and English names of the day from which a rhythm's offsets are counted."""
    if rhythm.every.kind is None or rhythm.on_day:
        return "该日", "that day"
    return "期满", "its end"


def _afterwards(offsets: Offsets, lang: str) -> list[str]:
    phrases = []
    if offsets.warn:
        phrases.append(
            localize(
                lang, zh=f"到期前{offsets.warn}天提醒", en=f"reminder {plural(offsets.warn, 'day')} before it is due"
            )
        )
    if offsets.grace:
        phrases.append(localize(lang, zh=f"宽限{offsets.grace}天", en=f"{plural(offsets.grace, 'day')} of grace"))
    if offsets.close is not None:
        phrases.append(
            localize(
                lang, zh=f"到期后{offsets.close}天关闭", en=f"closed {plural(offsets.close, 'day')} after it is due"
            )
        )
    if offsets.workday is WorkdayRule.NEXT:
        phrases.append(localize(lang, zh="遇休息日顺延至下一工作日", en="put off to the next working day"))
    if offsets.workday is WorkdayRule.PREVIOUS:
        phrases.append(localize(lang, zh="遇休息日提前至上一工作日", en="brought forward to the working day before"))
    return phrases
