"""Name missing periods in the same words on pages, in papers and beside indicators."""

from collections.abc import Iterable

from django.utils.translation import gettext

from taizhang.core.language import active_language, localized
from taizhang.kernel.periods import Period


def name_periods(periods: Iterable[Period]) -> str:
    """Name some periods in their order, and consecutive ones as a range: 2018年2月至4月、6月."""
    runs: list[list[Period]] = []
    for period in sorted(set(periods)):
        if runs and runs[-1][-1].next == period:
            runs[-1].append(period)
        else:
            runs.append([period])
    names = []
    before = None
    for first, *others in runs:
        name = _name_after(first, before)
        names.append(name + localized(zh="至", en=" to ") + _name_after(others[-1], first) if others else name)
        before = others[-1] if others else first
    return localized(zh="、", en=", ").join(names)


def describe_incomplete(periods: Iterable[Period]) -> str:
    """Say that a number is incomplete, and why; nothing if no period is missing."""
    names = name_periods(periods)
    return gettext("Incomplete: no report for {periods}").format(periods=names) if names else ""


def mark_incomplete(text: str, periods: Iterable[Period]) -> str:
    """Add that remark in brackets to a printed number."""
    remark = describe_incomplete(periods)
    return text + localized(zh=f"（{remark}）", en=f" ({remark})") if text and remark else text


def _name_after(period: Period, before: Period | None) -> str:
    """Name a period; Chinese does not repeat the year of the one before."""
    words = period.words(active_language())
    return words.removeprefix(localized(zh=f"{before.year}年", en="")) if before else words
