"""Calculate a balance of points from ledger entries and a book of rules, and explain it in words."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.language import localize, plural


class RuleKind(StrEnum):
    """The kinds of rule for points, by their effect on a balance."""

    BASE = "base"
    AWARD = "award"
    BONUS = "bonus"
    DEDUCTION = "deduction"
    VETO = "veto"

    def words(self, lang: str) -> str:
        """Return the name of this kind of rule in the language `lang`."""
        zh = {"base": "基础分", "award": "得分", "bonus": "加分", "deduction": "扣分", "veto": "一票否决"}[self.value]
        return localize(lang, zh=zh, en=self.value)


@dataclass(frozen=True)
class Rule:
    """A rule for awarding or deducting points.

    `amount` is the points for one event, and is negative for a deduction. For a rule of the kind `BASE`, it is the
    points with which everyone starts a year. `cap` and `floor` limit what the rule can contribute in a year.
    """

    code: str
    kind: RuleKind
    amount: int = 0
    cap: int | None = None
    floor: int | None = None
    name_zh: str = ""
    name_en: str = ""

    def __post_init__(self) -> None:
        if not self.permits(self.amount):
            raise Refused(
                N_("{amount} points do not comply with the rule {item}."),
                N_("Deductions and vetoes cannot be positive. Other rules cannot be negative."),
                code="points.sign",
                amount=self.amount,
                item=self.code,
            )
        _require_order(self.floor, self.cap, self.code)

    def permits(self, amount: int) -> bool:
        """Return whether the rule permits points of this sign."""
        return amount <= 0 if self.kind in (RuleKind.DEDUCTION, RuleKind.VETO) else amount >= 0

    def counted(self, raw: int) -> int:
        """Clamp the `raw` points earned under this rule to the rule's minimum and maximum."""
        return bounded(raw, self.floor, self.cap)

    def name(self, lang: str) -> str:
        """Return the rule's name in the language `lang`, or its code if it has no name."""
        return localize(lang, zh=self.name_zh, en=self.name_en) or self.code


@dataclass(frozen=True)
class Book:
    """The rules for a year's points, with a cap on the sum of all bonuses and limits on the total.

    An active veto limits the total to `veto_caps_at`. If that is None, a veto is shown but changes nothing.
    """

    rules: tuple[Rule, ...]
    bonus_cap: int | None = None
    floor: int | None = None
    ceiling: int | None = None
    veto_caps_at: int | None = None

    def __post_init__(self) -> None:
        codes = [rule.code for rule in self.rules]
        twice = sorted({code for code in codes if codes.count(code) > 1})
        if twice:
            raise Refused(
                N_("The rules {rules} appear twice in the rule book."),
                N_("Give each rule its own code."),
                code="points.rule_twice",
                rules=twice,
            )
        _require_order(self.floor, self.ceiling, Word(N_("the total")))

    def rule(self, code: str) -> Rule:
        """Return a rule by its code; refuse if there is none."""
        for rule in self.rules:
            if rule.code == code:
                return rule
        raise Refused(
            N_("Points were recorded under the rule {item}, which is not in this rule book."),
            N_("Use the rule book that was in force on that day."),
            code="points.unknown_rule",
            item=code,
        )


def bounded(number: int, least: int | None, most: int | None) -> int:
    """Limit a number to two bounds, either of which may be missing."""
    if most is not None:
        number = min(number, most)
    return number if least is None else max(number, least)


def _require_order(least: int | None, most: int | None, item: str) -> None:
    if least is not None and most is not None and least > most:
        raise Refused(
            N_("The minimum for {item} ({least}) is higher than its maximum ({most})."),
            N_("Swap them or remove one of them."),
            code="points.floor_above_cap",
            item=item,
            least=least,
            most=most,
        )


@dataclass(frozen=True)
class BalancePart:
    """One rule's share of a balance: the points posted (`raw`), and those that count after its limits."""

    item: Rule
    raw: int
    counted: int

    @property
    def rule(self) -> str:
        return self.item.code

    @property
    def kind(self) -> RuleKind:
        return self.item.kind

    def words(self, lang: str) -> str:
        """Describe the rule's points in the language `lang`, such as "党课12分（累计14分，按上限计）"."""
        name = self.item.name(lang)
        if self.kind is RuleKind.VETO:
            return name
        if self.raw == self.counted:
            return localize(lang, zh=f"{name}{self.counted}分", en=f"{name} {self.counted}")
        bound_zh, bound_en = ("上限", "cap") if self.raw > self.counted else ("下限", "floor")
        zh = f"{name}{self.counted}分（累计{self.raw}分，按{bound_zh}计）"
        return localize(lang, zh=zh, en=f"{name} {self.counted} ({self.raw} before the {bound_en})")


@dataclass(frozen=True)
class Balance:
    """The points of one member or organisation in one year, calculated by the rules in `book`."""

    book: Book
    parts: tuple[BalancePart, ...]

    @property
    def bonus(self) -> int:
        """The sum of all bonuses, limited to the book's `bonus_cap`."""
        return bounded(self._sum(RuleKind.BONUS), None, self.book.bonus_cap)

    @property
    def vetoed(self) -> bool:
        return any(part.kind is RuleKind.VETO for part in self.parts)

    @property
    def before_bounds(self) -> int:
        """The sum before floor, ceiling and veto."""
        return self._sum(RuleKind.BASE) + self._sum(RuleKind.AWARD) + self.bonus + self._sum(RuleKind.DEDUCTION)

    @property
    def total(self) -> int:
        """The final points, after the floor, ceiling and veto are applied."""
        total = bounded(self.before_bounds, self.book.floor, self.book.ceiling)
        return bounded(total, None, self.book.veto_caps_at) if self.vetoed else total

    def words(self, lang: str) -> str:
        """Explain the balance in the language `lang`: its total, its parts and any limits that applied."""
        parts = localize(lang, zh="，", en=", ").join(
            part.words(lang) for part in self.parts if part.kind is not RuleKind.VETO
        )
        head = localize(lang, zh=f"共{self.total}分", en=f"{plural(self.total, 'point')} in all")
        phrases = [*([parts] if parts else []), *self._bounds(lang)]
        if not phrases:
            return head
        return head + localize(lang, zh="：", en=": ") + localize(lang, zh="；", en="; ").join(phrases)

    def _bounds(self, lang: str) -> list[str]:
        phrases = []
        posted = self._sum(RuleKind.BONUS)
        sums = self.before_bounds
        if self.bonus != posted:
            phrases.append(
                localize(lang, zh=f"加分合计{posted}，最多{self.bonus}", en=f"bonuses {posted}, at most {self.bonus}")
            )
        total = bounded(sums, self.book.floor, self.book.ceiling)
        if total > sums:
            phrases.append(localize(lang, zh=f"合计{sums}，最低{total}", en=f"sum {sums}, at least {total}"))
        if total < sums:
            phrases.append(localize(lang, zh=f"合计{sums}，最多{total}", en=f"sum {sums}, at most {total}"))
        return phrases + self._vetoes(lang)

    def _vetoes(self, lang: str) -> list[str]:
        if not self.vetoed:
            return []
        names = localize(lang, zh="、", en=", ").join(
            part.words(lang) for part in self.parts if part.kind is RuleKind.VETO
        )
        cap = self.book.veto_caps_at
        if cap is None:
            return [localize(lang, zh=f"一票否决：{names}", en=f"veto: {names}")]
        return [localize(lang, zh=f"一票否决（{names}），最多{cap}", en=f"veto ({names}), at most {cap}")]

    def _sum(self, kind: RuleKind) -> int:
        return sum(part.counted for part in self.parts if part.kind is kind)


@dataclass(frozen=True)
class Entry:
    """Points posted under a rule: one entry of the ledger, or the sum of several."""

    rule: str
    amount: int


def calculate_balance(entries: Iterable[Entry], book: Book) -> Balance:
    """Calculate the balance of one member or organisation from the valid entries of one year.

    The limits apply in this order: each rule's cap and floor, the cap on all bonuses, the total's floor and ceiling,
    and the veto.
    """
    raws: dict[str, int] = {}
    for entry in entries:
        _require_sign(entry, book.rule(entry.rule))
        raws[entry.rule] = raws.get(entry.rule, 0) + entry.amount
    parts = (_build_part(rule, raws.get(rule.code)) for rule in book.rules)
    return Balance(book, tuple(part for part in parts if part is not None))


def _build_part(rule: Rule, posted: int | None) -> BalancePart | None:
    """Build a rule's share of a balance, or return None if nothing was posted and it gives no base points."""
    base = rule.amount if rule.kind is RuleKind.BASE else 0
    if posted is None and not base:
        return None
    raw = base + (posted or 0)
    return BalancePart(rule, raw, rule.counted(raw))


def _require_sign(entry: Entry, rule: Rule) -> None:
    if not rule.permits(entry.amount):
        raise Refused(
            N_("{amount} points do not comply with the rule {item}."),
            N_("Deductions and vetoes cannot be positive. Other rules cannot be negative."),
            code="points.sign",
            amount=entry.amount,
            item=rule.code,
        )
