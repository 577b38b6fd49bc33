"""Explain a score in a sentence, with its arithmetic; Chinese and English.

`sentence` is the entry point. It explains one `Score` (see `scoring/evaluate.py`), without explaining its parts. A
score without a mark gets a fixed phrase, a leaf goes to one of the `by_` functions, and an inner node goes to
`_composed`. These functions restate the evaluator's formulas, so a change there needs one here.

Numbers are in units, which are millionths of a point. `shown` prints them as points with two decimals, and `plain`
without trailing zeros. Because the printed numbers are rounded, `equals` writes “≈” where a reader who redoes the
arithmetic would get another result.
"""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from fractions import Fraction

from taizhang.kernel.language import localize, plural
from taizhang.kernel.measures import Measure
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.scoring.evaluate import Effect, Outcome, Score, amount, missing, unbounded
from taizhang.kernel.scoring.nodes import (
    FULL,
    POINT,
    PUBLISHED,
    Adjusted,
    ByCount,
    ByLine,
    ByRate,
    ByVotes,
    Leaf,
    Least,
    Mean,
    Weighted,
    divided,
    plain,
    shown,
)
from taizhang.kernel.scoring.telling.leaves import AS_PUBLISHED, describe_credit, describe_line

MOST_TERMS = 6  # The most terms in a sum that is easy to read. Beyond this, equal marks are grouped.
NAMED = 3  # The most omitted parts that are named. If there are more, only their number is given.
SPANS = {
    PeriodKind.HALF: ("个半年", "half-year"),
    PeriodKind.QUARTER: ("个季度", "quarter"),
    PeriodKind.MONTH: ("个月", "month"),
}


def format_division(terms: str, divisor: str, lang: str) -> str:
    """Format a division as "(terms) ÷ divisor", with the brackets of the language `lang`."""
    return localize(lang, zh=f"（{terms}）÷ {divisor}", en=f"({terms}) ÷ {divisor}")


def quoted(names: Sequence[str], lang: str) -> str:
    """Join `names`, each in quotation marks, with the list separator of `lang`: “党课”、“主题党日”."""
    return localize(lang, zh="、", en=", ").join(f"“{name}”" for name in names)


def average(units: int, parts: Sequence[tuple[int, int]], lang: str, what: str = "") -> str:
    """Format the arithmetic of a weighted mean, such as "92.40 = 30% × 88.00 + 70% × 94.29".

    `parts` holds (weight, mark) pairs. The divisor is written out unless the weights add up to 100 and there are few
    parts. If there are many parts, those with equal marks are merged into one term.

    For a mean over time, `what` is the unit after the divisor, such as months. The parts of such a mean are merged only
    if that leaves few terms.
    """
    total_weight = sum(weight for weight, _mark in parts)
    exact = sum((weight * as_printed(mark) for weight, mark in parts), Fraction(0)) / total_weight
    sign = equals(units, exact)
    if total_weight == 100 and len(parts) <= MOST_TERMS and not what:
        return f"{shown(units)} {sign} " + " + ".join(f"{weight}% × {shown(mark)}" for weight, mark in parts)
    weighted_sum = " + ".join(_terms(parts, in_order=bool(what)))
    return f"{shown(units)} {sign} {format_division(weighted_sum, f'{total_weight}{what}', lang)}"


def equals(units: int, exact: Fraction) -> str:
    """Return "=" if `exact` rounds to the printed form of the mark `units`, and otherwise "≈".

    `exact` is the result that a reader would calculate from the rounded numbers in the explanation.
    """
    hundredths = exact * 100
    return "=" if shown(units) == shown(divided(hundredths.numerator, hundredths.denominator) * POINT // 100) else "≈"


def as_printed(units: int) -> Fraction:
    """Return `units` as points rounded to hundredths, which is the value that is printed."""
    return Fraction(divided(units * 100, POINT), 100)


def _terms(parts: Sequence[tuple[int, int]], *, in_order: bool) -> list[str]:
    """Format pairs of weight and mark as the terms of a sum, merging equal marks if there are many parts.

    With `in_order`, they are merged only if that leaves at most `MOST_TERMS` terms.
    """
    few = len({mark for _weight, mark in parts}) <= MOST_TERMS
    if len(parts) > MOST_TERMS and (few or not in_order):
        together: Counter[int] = Counter()
        for weight, mark in parts:
            together[mark] += weight
        parts = [(weight, mark) for mark, weight in sorted(together.items(), reverse=True)]
    return [shown(mark) if weight == 1 else f"{weight} × {shown(mark)}" for weight, mark in parts]


def by_rate(node: ByRate, score: Score, lang: str) -> str:
    """Explain the score of a rate leaf, such as "17/20（85.0%），得85.00分" (“earns 85.00 points”).

    The rate that earns full marks is added if it is below 100 %.
    """
    phrases = [_measure(score).words(lang), *(localize(lang, zh=zh, en=en) for zh, en in describe_credit(node, score))]
    if node.full_at != 100:
        phrases.append(localize(lang, zh=f"达到{node.full_at}%得满分", en=f"full from {node.full_at}% on"))
    elif _measure(score).over:
        phrases.append(localize(lang, zh="最多计满分", en="at most full"))
    return _with_mark(localize(lang, zh="，", en=", ").join(phrases), score, lang)


def by_line(node: ByLine, score: Score, lang: str) -> str:
    """Explain the score of a `ByLine` leaf: the rate, how far it passes the threshold, and what that adds or costs."""
    phrases = [_measure(score).words(lang), *(localize(lang, zh=zh, en=en) for zh, en in describe_line(node, score))]
    return localize(lang, zh="，", en=", ").join(phrases) + _effect(score, lang)


def by_votes(node: ByVotes, score: Score, lang: str) -> str:
    """Explain the score of a votes leaf: the number of votes for each grade, and the mean of their worth."""
    counts = [
        (read.numerator, worth) for (_code, worth), read in zip(node.worth, score.read, strict=True) if read is not None
    ]
    votes = sum(count for count, _worth in counts)
    terms = " + ".join(f"{count} × {plain(worth)}" for count, worth in counts if count)
    return localize(
        lang,
        zh=f"{votes}票：{format_division(terms, str(votes), lang)}，得{shown(score.units or 0)}分",
        en=f"{plural(votes, 'vote')}: {format_division(terms, str(votes), lang)} = {shown(score.units or 0)}",
    )


def by_count(node: ByCount, score: Score, lang: str) -> str:
    """Explain the score of a count leaf: its formula, any bound that limited it, and the resulting points."""
    measure = _measure(score)
    # `came` is the result within the leaf's floor and cap, and `raw` below is the result without them.
    came = amount(node, measure)
    if score.effect is not Effect.MARK and not came:
        zh, en = ("不加分", "nothing added") if score.effect is Effect.BONUS else ("不扣分", "nothing taken off")
        measured = measure.words(lang) if node.per_miss else str(measure.numerator)
        return localize(lang, zh=f"{measured}，{zh}", en=f"{measured}: {en}")
    phrases = [_describe_target(node, measure, lang) + _format_sum(node, measure, lang)]
    raw = unbounded(node, measure)
    if raw != came:
        zh, en = ("最多计", "at most") if raw > came else ("最低计", "at least")
        phrases.append(localize(lang, zh=f"{zh}{plain(came)}", en=f"{en} {plain(came)}"))
    if score.effect is not Effect.MARK:
        return localize(lang, zh="，", en=", ").join(phrases) + _effect(score, lang)
    if not node.as_is and node.out_of != FULL:
        phrases.append(localize(lang, zh=f"满分{plain(node.out_of)}", en=f"of {plain(node.out_of)}"))
    return _with_mark(localize(lang, zh="，", en=", ").join(phrases), score, lang)


def _describe_target(node: ByCount, measure: Measure, lang: str) -> str:
    """Return a phrase comparing the count with its target, or "" if the leaf deducts nothing for a shortfall."""
    if not node.per_miss:
        return ""
    if node.target is None:
        return measure.words(lang) + localize(lang, zh="：", en=": ")
    return (
        localize(lang, zh=f"目标{node.target}，已有", en=f"target {node.target}, done ")
        + str(measure.numerator)
        + localize(lang, zh="：", en=": ")
    )


def _format_sum(node: ByCount, measure: Measure, lang: str) -> str:
    """Format the formula of a count leaf with its result, such as "base 4 − 3 missing × 0.5 = 2.5"."""
    terms = []
    count = measure.numerator
    shortfall = missing(node, measure)
    if node.base:
        terms.append(("+", localize(lang, zh=f"基础分{plain(node.base)}", en=f"base {plain(node.base)}")))
    if node.each:
        terms.append(("−" if node.each < 0 else "+", f"{count} × {plain(abs(node.each))}"))
    if node.per_miss and shortfall:
        zh = f"缺{shortfall} × {plain(node.per_miss)}"
        en = f"{shortfall} missing × {plain(node.per_miss)}"
        terms.append(("−", localize(lang, zh=zh, en=en)))
    if not terms:
        return _leaf_number(unbounded(node, measure))
    first, text = terms[0]
    formula = text if first == "+" else f"{first}{text}"
    formula += "".join(f" {sign} {text}" for sign, text in terms[1:])
    # A base with nothing added or deducted is its own result.
    alone = len(terms) == 1 and node.base
    return formula if alone else f"{formula} = {_leaf_number(unbounded(node, measure))}"


def _leaf_number(units: int) -> str:
    return plain(units) if units >= 0 else f"−{plain(-units)}"


def _effect(score: Score, lang: str) -> str:
    units = shown(score.units or 0)
    if score.effect is Effect.BONUS:
        return localize(lang, zh=f"，加{units}分", en=f": {units} added")
    return localize(lang, zh=f"，扣{units}分", en=f": {units} taken off")


def _with_mark(text: str, score: Score, lang: str) -> str:
    units = shown(score.units or 0)
    return localize(lang, zh=f"{text}，得{units}分", en=f"{text}: {units}")


def _measure(score: Score) -> Measure:
    return score.read[0] or Measure(0, 0)


def sentence(score: Score, lang: str) -> str:
    """Explain a score, without the name of its node: "92.40 = 30% × 88.00 + 40% × 95.50 + 30% × 92.67"."""
    if score.outcome is Outcome.UNKNOWN:
        return _unknown(score, lang)
    if score.outcome is Outcome.NOT_APPLICABLE:
        return _not_applicable(score, lang)
    if score.outcome is Outcome.NOT_DUE:
        return localize(lang, zh="尚未到期，暂不计入分母", en="Not due yet: left out of the denominator until it is")
    if isinstance(score.node, Leaf):
        return _by_leaf(score.node, score, lang)
    return localize(lang, zh="；", en="; ").join(_composed(score, lang))


def _by_leaf(node: Leaf, score: Score, lang: str) -> str:
    match node:
        case ByRate():
            return by_rate(node, score, lang)
        case ByLine():
            return by_line(node, score, lang)
        case ByCount() if node.measure.startswith(PUBLISHED):
            return _with_mark(localize(lang, zh=AS_PUBLISHED[0], en=AS_PUBLISHED[1]), score, lang)
        case ByCount():
            return by_count(node, score, lang)
        case ByVotes():
            return by_votes(node, score, lang)


def _composed(score: Score, lang: str) -> list[str]:
    """Return the phrases for an inner node's score: how its parts combine, and then which parts were left out."""
    match score.node:
        case Mean() as node:
            return [_mean(score, node.by, lang), *_spans_left_out(score, node.by, lang)]
        case Least():
            return [_least(score, lang), *_left_out(score.parts, lang)]
        case Adjusted() as node:
            return [_adjusted(score, node, lang), *_left_out(score.parts[:1], lang)]
        case Weighted(summed=True):
            return [_summed(score), *_not_added(score.parts, lang)]
        case Weighted() as node if node.out_of != 100:
            return [_scaled(score, node, lang), *_left_out(score.parts, lang)]
        case _:
            return [_weighted(score, lang), *_left_out(score.parts, lang)]


def _unknown(score: Score, lang: str) -> str:
    if score.effect is not Effect.MARK:
        return localize(lang, zh="没有登记，不加不减", en="None entered: nothing is added or taken off")
    return localize(lang, zh="尚无数据，不按零分计", en="Not known yet, not counted as zero")


def _not_applicable(score: Score, lang: str) -> str:
    if score.effect is not Effect.MARK:
        return localize(lang, zh="不适用，不加不减", en="Does not apply: nothing is added or taken off")
    if score.parts:
        return localize(lang, zh="各项都不适用，不计入分母", en="Nothing in it applies: left out of the denominator")
    return localize(lang, zh="不适用，不计入分母", en="Does not apply: left out of the denominator")


def _weighted(score: Score, lang: str) -> str:
    units = score.units or 0
    known = [part for part in score.parts if part.units is not None and part.weight]
    if len(known) == 1:
        name = quoted([known[0].node.name.words(lang)], lang)
        return localize(lang, zh=f"{shown(units)}，只计{name}", en=f"{shown(units)}, of {name} alone")
    return average(units, [(part.weight or 0, part.units or 0) for part in known], lang)


def _scaled(score: Score, node: Weighted, lang: str) -> str:
    """Explain a weighted mean whose full mark is not 100.

    An example is "104.50 = (100 × 95.00 + 10 × 95.00) ÷ 110 × 110%".
    """
    units = score.units or 0
    parts = [(part.weight, part.units) for part in score.parts if part.units is not None and part.weight]
    total_weight = sum(weight for weight, _mark in parts)
    exact = node.factor(total_weight) * sum(weight * as_printed(mark) for weight, mark in parts)
    mean = format_division(" + ".join(_terms(parts, in_order=False)), str(total_weight), lang)
    return f"{shown(units)} {equals(units, exact)} {mean} × {node.out_of}%"


def _summed(score: Score) -> str:
    """Explain a sum: "107.00 = 60.00 + 35.00 + 12.00"."""
    units = score.units or 0
    terms = [score.added_by(part) for part in score.parts if part.units is not None]
    if len(terms) == 1:
        return shown(units)
    sign = equals(units, sum(map(as_printed, terms), Fraction(0)))
    return f"{shown(units)} {sign} " + " + ".join(map(shown, terms))


def _not_added(parts: Sequence[Score], lang: str) -> list[str]:
    """Return a list with one phrase that names the parts of a sum which have no mark, or [] if all have a mark."""
    unmarked = [part for part in parts if part.units is None]
    names = _names(unmarked, lang)
    return (
        [localize(lang, zh=f"{names}没有得分，未计入", en=f"without a mark and not added: {names}")] if unmarked else []
    )


def _mean(score: Score, by: PeriodKind, lang: str) -> str:
    marks = [part.units for part in score.parts if part.units is not None]
    units = score.units or 0
    zh, en = SPANS.get(by, ("期", "period"))
    if len(set(marks)) == 1:
        periods = plural(len(marks), en)
        return localize(lang, zh=f"{shown(units)}，{len(marks)}{zh}都是此分", en=f"{shown(units)} in each of {periods}")
    what = localize(lang, zh=zh, en=f" {en}s")
    return average(units, [(1, mark) for mark in marks], lang, what)


def _least(score: Score, lang: str) -> str:
    units = score.units or 0
    lowest = next(part for part in score.parts if part.units == units)
    name = quoted([lowest.node.name.words(lang)], lang)
    return localize(lang, zh=f"{shown(units)}，取最低的{name}", en=f"{shown(units)}, the least: {name}")


def _adjusted(score: Score, node: Adjusted, lang: str) -> str:
    """Explain a mark with bonuses and deductions: "93.00 = 90.00 + bonus 5.00 − deduction 2.00".

    If the node's floor or maximum changed the result, the final mark comes first and the limit last.
    """
    main = score.parts[0].units or 0
    units = score.units or 0
    sums = [
        _Sum("+", "加分", "bonus", _sum_of(score, Effect.BONUS), node.most_bonus),
        _Sum("−", "扣分", "deduction", _sum_of(score, Effect.DEDUCTION), node.most_deducted),
    ]
    applied = [each for each in sums if each.whole]
    # `came` is the result before the node's floor and maximum apply.
    came = main + sum(each.moves for each in applied)
    zh, en = ("最高", "at most") if units < came else ("最低", "at least")
    bound = "" if units == came else localize(lang, zh=f"，{zh}{plain(units)}", en=f", {en} {plain(units)}")
    if not applied:
        unchanged = localize(lang, zh=f"{shown(main)}，不加不减", en=f"{shown(main)}, nothing added or taken off")
        return f"{shown(units)}{bound}" if bound else unchanged
    terms = f"{shown(main)} " + " ".join(each.words(lang) for each in applied)
    sign = equals(came, as_printed(main) + sum(as_printed(each.moves) for each in applied))
    if not bound:
        return f"{shown(came)} {sign} {terms}"
    return localize(lang, zh=f"{shown(units)}：", en=f"{shown(units)}: ") + f"{terms} {sign} {_number(came)}{bound}"


@dataclass(frozen=True, slots=True)
class _Sum:
    """The total of a node's bonuses or of its deductions (`whole`), and the cap on that total (`most`)."""

    sign: str
    zh: str
    en: str
    whole: int
    most: int | None

    @property
    def counted(self) -> int:
        return self.whole if self.most is None else min(self.most, self.whole)

    @property
    def moves(self) -> int:
        """The change of the mark, which is negative for deductions."""
        return self.counted if self.sign == "+" else -self.counted

    def words(self, lang: str) -> str:
        bound = (
            ""
            if self.counted == self.whole
            else localize(lang, zh=f"（共{shown(self.whole)}）", en=f" (of {shown(self.whole)})")
        )
        zh = f"{self.zh}{shown(self.counted)}{bound}"
        en = f"{self.en} {shown(self.counted)}{bound}"
        return f"{self.sign} {localize(lang, zh=zh, en=en)}"


def _number(units: int) -> str:
    return shown(units) if units >= 0 else f"−{shown(-units)}"


def _sum_of(score: Score, effect: Effect) -> int:
    return sum(part.units or 0 for part in score.parts if part.effect is effect)


def _left_out(parts: Sequence[Score], lang: str) -> list[str]:
    """Return phrases naming the parts that do not apply, are not due yet, are unknown, or are partly known."""
    absent = [part for part in parts if part.outcome is Outcome.NOT_APPLICABLE]
    later = [part for part in parts if part.outcome is Outcome.NOT_DUE]
    unknown = [part for part in parts if part.outcome is Outcome.UNKNOWN]
    partly = [part for part in parts if part.outcome is Outcome.KNOWN and not part.complete]
    phrases = []
    if absent:
        names = _names(absent, lang)
        phrases.append(localize(lang, zh=f"{names}不适用，不计入分母", en=f"does not apply and is left out: {names}"))
    if later:
        names = _names(later, lang)
        phrases.append(
            localize(lang, zh=f"{names}尚未到期，暂不计入分母", en=f"not due yet and left out until then: {names}")
        )
    if unknown:
        names = _names(unknown, lang)
        phrases.append(
            localize(lang, zh=f"{names}尚无数据，不按零分计", en=f"not known yet, not counted as zero: {names}")
        )
    if partly:
        names = _names(partly, lang)
        phrases.append(localize(lang, zh=f"{names}数据尚不完整", en=f"known in part: {names}"))
    return phrases


def _spans_left_out(score: Score, by: PeriodKind, lang: str) -> list[str]:
    """Return phrases counting a mean's periods that do not apply, are not due yet, are unknown or are partly known."""
    zh, en = SPANS.get(by, ("期", "period"))
    outcomes = [part.outcome for part in score.parts]
    absent = outcomes.count(Outcome.NOT_APPLICABLE)
    unknown = outcomes.count(Outcome.UNKNOWN)
    partly = sum(part.outcome is Outcome.KNOWN and not part.complete for part in score.parts)
    counts = [
        (absent, "不适用", "not applicable"),
        (outcomes.count(Outcome.NOT_DUE), "尚未到期", "not due yet"),
        (unknown, "尚无数据", "no data yet"),
        (partly, "数据尚不完整", "known in part"),
    ]
    return [
        localize(lang, zh=f"{count}{zh}{zh_}", en=f"{plural(count, en)} {en_}") for count, zh_, en_ in counts if count
    ]


def _names(parts: Sequence[Score], lang: str) -> str:
    if len(parts) > NAMED:
        return localize(lang, zh=f"{len(parts)}项", en=plural(len(parts), "item"))
    return quoted([part.node.name.words(lang) for part in parts], lang)
