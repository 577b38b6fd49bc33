"""The tree a condition is made of: terms that have a value, tests that are true or false, and their wording.

`conditions.py` parses a condition into these classes. A *term* (`Literal`, `Name` or `Arithmetic`) gives its value with
`of`. A *test* (`Flag`, `Comparison`, `Together` or `Opposite`) gives its truth with `holds`. Both receive `values`, the
facts of one organisation by name.

A test is worded in two ways. `words` states the rule itself. `reasons` explains an outcome: it yields the flags and
comparisons that decided it, each with `wanted`, which is true unless the test stands under an odd number of `not`s. For
example, if `members >= 7` fails for a branch of five, its `Reason` reads “members: 5 (applies to 7 or more)”.
"""

import operator
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field, replace

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.language import localize

Value = bool | int | str
Values = Mapping[str, object]
Texts = tuple[str, str]  # In Chinese and in English.

ORDERINGS: Mapping[str, Callable[[int, int], bool]] = {
    "<": operator.lt,
    "<=": operator.le,
    ">=": operator.ge,
    ">": operator.gt,
}
ARITHMETIC: Mapping[str, Callable[[int, int], int]] = {"+": operator.add, "-": operator.sub, "*": operator.mul}
SIGNS = {"-": "−", "*": "×"}
# The wordings that `Comparison.words` uses for each sign: in general, for a year, and for a fact with named codes.
RELATIONS = {
    "==": ("{}为{}", "{} is {}"),
    "!=": ("{}不是{}", "{} is not {}"),
    "in": ("{}为{}之一", "{} is one of {}"),
    "not in": ("{}不是{}", "{} is none of {}"),
    "<": ("{}少于{}", "{} below {}"),
    "<=": ("{}不超过{}", "{} at most {}"),
    ">": ("{}多于{}", "{} above {}"),
    ">=": ("{}不少于{}", "{} at least {}"),
}
OF_YEARS = {
    "==": ("{}年", "in {}"),
    "<=": ("{}年及以前", "until the end of {}"),
    ">=": ("{}年起", "from {}"),
}
FOR = ("适用于{}", "for “{}”")
EXCEPT = ("{}除外", "except for “{}”")
OF_CODES = {"==": FOR, "in": FOR, "!=": EXCEPT, "not in": EXCEPT}
OPPOSITES = {"<": ">=", ">=": "<", ">": "<=", "<=": ">", "==": "!=", "!=": "==", "in": "not in", "not in": "in"}
# The wordings that `Comparison.asked` uses. They omit the fact's name, because a `Reason` has just stated it.
ONLY = ("只适用于{}", "applies to {} only")
NEVER = ("不适用于{}", "does not apply to {}")
FROM = ("不少于{}时适用", "applies to {} or more")
UP_TO = ("不超过{}时适用", "applies up to {}")
ASKED = {"in": ONLY, "==": ONLY, "not in": NEVER, "!=": NEVER, ">=": FROM, "<=": UP_TO}


@dataclass(frozen=True)
class Fact:
    """A property of an organisation that conditions may test, with its type, labels and the names of its codes."""

    kind: type
    zh: str = ""
    en: str = ""
    names: Mapping[str, tuple[object, str]] = field(default_factory=dict, hash=False)
    present: Texts | None = None  # The phrase to use when the fact is true, or more than zero.
    absent: Texts | None = None
    is_year: bool = False

    def label(self, lang: str, otherwise: str) -> str:
        """Return the fact's name in a language."""
        return localize(lang, zh=self.zh, en=self.en) or otherwise

    def format_value(self, value: object, lang: str) -> str:
        """Format `value` in the language `lang`: yes or no for a boolean, and the name for a code."""
        if isinstance(value, bool):
            return localize(lang, zh="是", en="yes") if value else localize(lang, zh="否", en="no")
        zh, en = self.names.get(str(value), (str(value), str(value)))
        return localize(lang, zh=str(zh), en=en)


def _say(texts: Texts, lang: str, *parts: str) -> str:
    return localize(lang, zh=texts[0], en=texts[1]).format(*parts)


def is_of(value: object, kind: type) -> bool:
    """Return whether the value has that type; a boolean is never a number."""
    return isinstance(value, kind) and (kind is bool or not isinstance(value, bool))


@dataclass(frozen=True)
class Literal:
    """A value written in the condition itself."""

    value: Value

    @property
    def kind(self) -> type:
        return type(self.value)

    def of(self, values: Values) -> Value:
        """Return the literal's value, which does not depend on `values`."""
        return self.value

    def facts(self) -> Iterator[Name]:
        """Yield nothing, since a literal uses no facts."""
        return iter(())

    def words(self, lang: str, among: Fact | None = None) -> str:
        """Format the literal in the language `lang`, as a code of the fact `among` if that is given."""
        return (among or Fact(self.kind)).format_value(self.value, lang)


@dataclass(frozen=True)
class Name:
    """A fact named in the condition."""

    name: str
    fact: Fact

    @property
    def kind(self) -> type:
        return self.fact.kind

    def of(self, values: Values) -> Value:
        """Return this fact's value in `values`. Refuse if it is missing or of another type, rather than assume zero."""
        value = values.get(self.name)
        if is_of(value, self.kind) and isinstance(value, bool | int | str):
            return value
        raise Refused(
            N_("The fact “{fact}” is not known for this organisation."),
            N_("Enter it in the organisation's details, then try again."),
            code="conditions.unknown_value",
            fact=self.name,
        )

    def facts(self) -> Iterator[Name]:
        """Yield this name, which is the only fact that the term uses."""
        yield self

    def words(self, lang: str, among: Fact | None = None) -> str:
        """Return the fact's label in the language `lang`."""
        return self.fact.label(lang, self.name)


@dataclass(frozen=True)
class Arithmetic:
    """A sum, difference or product of whole numbers."""

    left: Term
    sign: str
    right: Term
    kind: type = int

    def of(self, values: Values) -> Value:
        """Calculate the result from the facts in `values`."""
        left = self.left.of(values)
        right = self.right.of(values)
        return ARITHMETIC[self.sign](int(left), int(right))

    def facts(self) -> Iterator[Name]:
        """Yield the facts that the two operands use."""
        yield from self.left.facts()
        yield from self.right.facts()

    def words(self, lang: str, among: Fact | None = None) -> str:
        """Format the calculation in the language `lang`, with nested calculations in brackets."""
        left, right = (
            f"({t.words(lang)})" if isinstance(t, Arithmetic) else t.words(lang) for t in (self.left, self.right)
        )
        return f"{left} {SIGNS.get(self.sign, self.sign)} {right}"


Term = Literal | Name | Arithmetic


@dataclass(frozen=True)
class Flag:
    """A test in a condition that consists of a single boolean fact or literal."""

    term: Term

    def holds(self, values: Values) -> bool:
        """Return the boolean's value for the facts in `values`."""
        return bool(self.term.of(values))

    def reasons(self, values: Values, wanted: bool) -> Iterator[Reason]:
        """Yield this test as the only reason for its outcome."""
        yield Reason(self, wanted)

    def words(self, lang: str) -> str:
        """Return the phrase, in the language `lang`, which says that the boolean is true."""
        present = self.term.fact.present if isinstance(self.term, Name) else None
        return _say(present, lang) if present else self.term.words(lang)

    def facts(self) -> Iterator[Name]:
        """Yield the fact that this test uses, if any."""
        return self.term.facts()


@dataclass(frozen=True)
class Comparison:
    """A comparison of two operands, or a test of whether a value is in a literal list."""

    left: Term
    sign: str
    right: Term | tuple[Literal, ...]

    def holds(self, values: Values) -> bool:
        """Check whether the comparison is true for the facts in `values`."""
        left = self.left.of(values)
        if isinstance(self.right, tuple):
            # Comparing with `is` keeps the result for `in` and inverts it for `not in`. `==` and `!=` work alike.
            return (left in [literal.value for literal in self.right]) is (self.sign == "in")
        right = self.right.of(values)
        if self.sign in ORDERINGS:
            return ORDERINGS[self.sign](int(left), int(right))
        return (left == right) is (self.sign == "==")

    def reasons(self, values: Values, wanted: bool) -> Iterator[Reason]:
        """Yield this comparison as the only reason for its outcome."""
        yield Reason(self, wanted)

    def words(self, lang: str) -> str:
        """Describe the comparison in the words of a rule, such as “适用于党委”, “2026年起” or “党员数不少于7”."""
        test = self.include_bound()
        fact = self._get_fact()
        listed = test.list_right(lang)
        # “At least one” of something is worded by the fact's own phrase for having it.
        if fact and fact.present and (test.sign, test.right) == (">=", Literal(1)):
            return _say(fact.present, lang)
        if fact and fact.is_year and test.sign in OF_YEARS:
            return _say(OF_YEARS[test.sign], lang, listed)
        if fact and fact.names:
            return _say(OF_CODES[test.sign], lang, listed)
        return _say(RELATIONS[test.sign], lang, self.left.words(lang), listed)

    def asked(self, wanted: bool, lang: str) -> str:
        """Describe when the rule applies, such as “不少于7时适用”. If `wanted` is false, describe the negation."""
        test = (self if wanted else self.negate()).include_bound()
        fact = self._get_fact()
        if fact is None:
            return _say(("适用条件：{}", "condition: {}"), lang, test.words(lang))
        if fact.is_year and test.sign in OF_YEARS:
            return _say(("{}适用", "applies {}"), lang, test.words(lang))
        return _say(ASKED[test.sign], lang, test.list_right(lang))

    def negate(self) -> Comparison:
        """Return the comparison that holds when this one does not."""
        return replace(self, sign=OPPOSITES[self.sign])

    def include_bound(self) -> Comparison:
        """Turn “more than two” into “at least three”, as the numbers are whole."""
        if self.sign not in (">", "<") or not isinstance(self.right, Literal):
            return self
        return Comparison(self.left, f"{self.sign}=", Literal(int(self.right.value) + (1 if self.sign == ">" else -1)))

    def _get_fact(self) -> Fact | None:
        """Return the fact on the left side if the right side consists of literals, and otherwise None."""
        return self.left.fact if isinstance(self.left, Name) and isinstance(self.right, tuple | Literal) else None

    def list_right(self, lang: str) -> str:
        terms = self.right if isinstance(self.right, tuple) else (self.right,)
        return localize(lang, zh="、", en=", ").join(term.words(lang, self._get_fact()) for term in terms)

    def facts(self) -> Iterator[Name]:
        """Yield the facts that the two sides of the comparison use."""
        yield from self.left.facts()
        if not isinstance(self.right, tuple):
            yield from self.right.facts()


@dataclass(frozen=True)
class Together:
    """Tests joined by `and` (every one must hold) or by `or` (one is enough)."""

    parts: tuple[Test, ...]
    every: bool

    def holds(self, values: Values) -> bool:
        """Check whether all the joined tests hold (`and`), or any of them (`or`)."""
        return (all if self.every else any)(part.holds(values) for part in self.parts)

    def reasons(self, values: Values, wanted: bool) -> Iterator[Reason]:
        """Yield the reasons of the joined tests that decided the outcome."""
        outcome = self.holds(values)
        for part in self.parts:
            # The deciding parts agree with the whole: the false parts of a failed `and`, or the true parts of an `or`.
            if part.holds(values) is outcome:
                yield from part.reasons(values, wanted)

    def facts(self) -> Iterator[Name]:
        """Yield the facts that the joined tests use."""
        for part in self.parts:
            yield from part.facts()

    def words(self, lang: str) -> str:
        """Describe the joined tests in the language `lang`, with nested groups in brackets."""
        joint = localize(lang, zh="，", en=" and ") if self.every else localize(lang, zh="，或", en=" or ")
        return joint.join(
            _say(("（{}）", "({})"), lang, part.words(lang)) if isinstance(part, Together) else part.words(lang)
            for part in self.parts
        )


@dataclass(frozen=True)
class Opposite:
    """The logical negation of a condition in a rule."""

    part: Test

    def holds(self, values: Values) -> bool:
        """Check that the negated test does not hold."""
        return not self.part.holds(values)

    def reasons(self, values: Values, wanted: bool) -> Iterator[Reason]:
        """Yield the reasons of the negated test, with `wanted` inverted."""
        yield from self.part.reasons(values, not wanted)

    def facts(self) -> Iterator[Name]:
        """Yield the facts that the negated test uses."""
        return self.part.facts()

    def words(self, lang: str) -> str:
        """Describe the negation of the inner test in the language `lang`."""
        if isinstance(self.part, Comparison):
            return self.part.negate().words(lang)
        if isinstance(self.part, Flag) and isinstance(self.part.term, Name) and self.part.term.fact.absent:
            return _say(self.part.term.fact.absent, lang)
        return localize(lang, zh="不满足（{}）", en="not ({})").format(self.part.words(lang))


Leaf = Flag | Comparison
Test = Leaf | Together | Opposite


@dataclass(frozen=True)
class Reason:
    """A test that decided the result of a rule's condition.

    `wanted` is the result that the test must have for the rule to apply.
    """

    test: Leaf
    wanted: bool

    def words(self, values: Values, lang: str) -> str:
        """Describe the facts and, for a comparison, when the rule applies: “正式党员数：5（不少于7时适用）”."""
        colon = localize(lang, zh="：", en=": ")
        comma = localize(lang, zh="，", en=", ")
        facts = {name.name: name for name in self.test.facts()}
        only = next(iter(facts.values())) if len(facts) == 1 else None
        # A single fact with a phrase of its own for its present state needs neither its value nor the condition.
        if only and only.fact.absent and not only.of(values):
            return _say(only.fact.absent, lang)
        if only and only.fact.present and isinstance(self.test, Flag):
            return _say(only.fact.present, lang)
        stated = comma.join(f"{n.words(lang)}{colon}{n.fact.format_value(n.of(values), lang)}" for n in facts.values())
        if isinstance(self.test, Flag):
            return stated or self.test.words(lang)
        condition = self.test.asked(self.wanted, lang)
        return stated + localize(lang, zh=f"（{condition}）", en=f" ({condition})")
