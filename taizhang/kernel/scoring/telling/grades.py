"""Explain a grade, and how to reach a better one, in Chinese or English."""

from taizhang.kernel.language import localize, ordinal, plural
from taizhang.kernel.scoring.changing import WayToGrade
from taizhang.kernel.scoring.grading import GradeResult, capped, places
from taizhang.kernel.scoring.nodes import (
    plain,
    printed,
)
from taizhang.kernel.scoring.scheme import Band, Scheme
from taizhang.kernel.scoring.telling.sentences import quoted


def graded(
    scheme: Scheme, units: int | None, result: GradeResult, lang: str, *, ranked: bool = False, as_prose: bool = False
) -> str:
    """Return a sentence in `lang` that explains a grade by the mark, the vetoes and the quotas.

    `ranked` adds the rank, if the group is large enough to have ranks. `as_prose` uses words instead of ≥ and <.
    """
    if units is None:
        return localize(lang, zh="没有得分，不定等次", en="No mark, hence no grade")
    if not result.grade:
        zh = f"计分任务不足{scheme.fewest_duties}项，只计得分，不定等次"
        return localize(
            lang, zh=zh, en=f"The score rests on fewer than {scheme.fewest_duties} duties, so it has no grade"
        )
    by_mark = _describe_line if as_prose else _by_mark
    phrases = [by_mark(scheme, units, result, lang), *_by_veto(scheme, result, lang), *_by_share(scheme, result, lang)]
    if ranked and result.rank is not None:
        zh = f"同组{result.size}个中列第{result.rank}"
        en = f"{ordinal(result.rank)} of {result.size} in its group"
        phrases.append(localize(lang, zh=zh, en=en))
    return localize(lang, zh="；", en="; ").join(phrases)


def _by_mark(scheme: Scheme, units: int, result: GradeResult, lang: str) -> str:
    band = scheme.bands[result.natural]
    mark = printed(units, [each.least for each in scheme.bands])
    name = band.name.words(lang)
    if result.natural == len(scheme.bands) - 1 and result.natural:
        line = plain(scheme.bands[result.natural - 1].least)
        return localize(lang, zh=f"{mark} < {line}，按得分为“{name}”", en=f"{mark} < {line}: “{name}” by the mark")
    line = plain(band.least)
    return localize(lang, zh=f"{mark} ≥ {line}，按得分为“{name}”", en=f"{mark} ≥ {line}: “{name}” by the mark")


def _describe_line(scheme: Scheme, units: int, result: GradeResult, lang: str) -> str:
    """Say in words, for pages, which grade's threshold a mark reaches or misses.

    API clients and stored exports get the formula from `_by_mark` instead.
    """
    band = scheme.bands[result.natural]
    mark = printed(units, [each.least for each in scheme.bands])
    name = band.name.words(lang)
    if result.natural == len(scheme.bands) - 1 and result.natural:
        line = plain(scheme.bands[result.natural - 1].least)
        return localize(
            lang,
            zh=f"得分{mark}，不足{line}分，等次为“{name}”",
            en=f"{mark} is below {line} points, which means “{name}”",
        )
    line = plain(band.least)
    return localize(
        lang,
        zh=f"得分{mark}，达到“{name}”的分数线（{line}分）",
        en=f"{mark} reaches the {line} points needed for “{name}”",
    )


def _by_veto(scheme: Scheme, result: GradeResult, lang: str) -> list[str]:
    if not result.vetoes:
        return []
    names = quoted([veto.name.words(lang) for veto in scheme.vetoes if veto.code in result.vetoes], lang)
    best = scheme.bands[capped(scheme, 0, result.vetoes)].name.words(lang)
    return [localize(lang, zh=f"一票否决：{names}，最高为“{best}”", en=f"veto: {names}, at best “{best}”")]


def _by_share(scheme: Scheme, result: GradeResult, lang: str) -> list[str]:
    """Return a phrase for each grade whose quota had no room for the organisation.

    Before the group is graded, return a phrase saying that the quota is still to be applied.
    """
    own_band = scheme.bands[result.index]
    if not result.size and own_band.share:
        name = own_band.name.words(lang)
        part = "/".join(map(str, own_band.share))
        zh = f"“{name}”不超过同组的{part}，能否列入，汇总时按全组得分确定"
        return [
            localize(lang, zh=zh, en=f"“{name}” is for at most {part} of its group, settled when the period is closed")
        ]
    phrases = []
    for band_index, band in enumerate(scheme.bands):
        if band.code in result.full:
            phrases.append(_full(band, scheme.bands[band_index + 1], result.size, lang))
    return phrases


def _full(band: Band, below: Band, size: int, lang: str) -> str:
    limit = places(band.share or (1, 1), size)
    name = band.name.words(lang)
    next_name = below.name.words(lang)
    part = "/".join(map(str, band.share or (1, 1)))
    return localize(
        lang,
        zh=f"“{name}”不超过{part}，同组{size}个中最多{limit}个，得分不低于此的已超出，列“{next_name}”",
        en=f"“{name}” is for at most {part}, {limit} of the {size} in its group, more have as much: “{next_name}”",
    )


def way(scheme: Scheme, found_way: WayToGrade, lang: str) -> str:
    """Return a sentence saying how many more items must be completed to reach a better grade.

    It also mentions the grade's quota. If the number is not proven to be the minimum, it adds that fewer items may be
    enough.
    """
    band = scheme.bands[found_way.index]
    count = len(found_way.lifts)
    name = band.name.words(lang)
    mark = printed(found_way.units, [each.least for each in scheme.bands])
    zh = f"{'最少' if found_way.least else ''}再完成{count}项，可得{mark}分，达到“{name}”的分数线"
    en = f"completing {plural(count, 'more item')} raises the score to {mark}, which is enough for “{name}”"
    phrases = [localize(lang, zh=zh, en=en)]
    if band.share is not None:
        part = "/".join(map(str, band.share))
        zh = f"该等次不超过同组的{part}"
        en = f"that grade is for at most {part} of the group"
        phrases.append(localize(lang, zh=zh, en=en))
    if not found_way.least:
        phrases.append(localize(lang, zh="实际所需项数可能更少", en="fewer items may be enough"))
    return localize(lang, zh="；", en="; ").join(phrases)
