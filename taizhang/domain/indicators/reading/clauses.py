"""Read a text in the words of one indicator, and mark every word that it cannot use as unknown."""

from collections import ChainMap
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property

from taizhang.domain.indicators.reading.grammar import GRAMMAR, get_pattern, load_comparisons
from taizhang.domain.indicators.reading.lexicon import NAMED_DETAIL, Entry, Slot, Trait
from taizhang.domain.indicators.reading.ranges import PERCENT, Limit, RangeReader, build_day_condition
from taizhang.domain.indicators.unit import RATE_CODE
from taizhang.kernel.asking.periods import Form, Match
from taizhang.kernel.asking.tokens import LONGEST_WORD, Token, cut_words
from taizhang.kernel.asking.vocabulary import Meaning, Role, split_words

CHANGES = dict.fromkeys(split_words(GRAMMAR["changes"]), Meaning(Role.FILLER))
COUNTERS = dict.fromkeys(split_words(GRAMMAR["units"]["organizations"]), Meaning(Role.QUANTITY))
NAMING = (Role.SUBJECT, Role.CONDITION, Role.ITEM)


@dataclass(frozen=True)
class Clause:
    """The words of a text as one entry reads them."""

    entry: Entry
    tokens: tuple[Token, ...]

    @property
    def unknown(self) -> list[str]:
        """The words that are left over."""
        return [token.text for token in self.select(Role.UNKNOWN)]

    @cached_property
    def name_length(self) -> int | None:
        """The characters of the entry's longest name among its words; None if they have no whole name."""
        if self.entry.is_label:
            return self._measure_label()
        lengths = ([self._measure(slot) for slot in name] for name in self.entry.names)
        return max((sum(filter(None, slots)) for slots in lengths if None not in slots), default=None)

    @property
    def rank(self) -> tuple[bool, int, bool, int, int]:
        """Orders readings: a label, the longest name, written words, a declared mean, and then the fewest words."""
        entry = self.entry
        length = self.name_length or 0
        return not entry.is_label, -length, entry.is_derived, len(self.select(Role.PER)), len(self.tokens)

    @property
    def asks_for_places(self) -> bool:
        """Whether it asks which or how many organisations of a level have something, rather than for a table."""
        return any(self.is_asked_for(at) for at, token in enumerate(self.tokens) if token.role is Role.TIER)

    def is_asked_for(self, position: int) -> bool:
        """Check whether the level at a position is what a question asks for: 哪些支部, 有预备党员的支部."""
        earlier = self.list_earlier(position)
        is_named = get_pattern("for_level").search("".join(token.text for token in earlier))
        return bool(is_named) and any(
            token.role in (*NAMING, Role.WHICH, Role.QUANTITY, Role.LIMIT) for token in earlier
        )

    def list_earlier(self, position: int) -> list[Token]:
        """List the words before a position, without the categories that describe organisations."""
        return [token for token in self.tokens[:position] if not _has_condition([token], "category")]

    def select(self, *roles: Role) -> list[Token]:
        """List the words of some roles."""
        return [token for token in self.tokens if token.role in roles]

    def _measure(self, slot: Slot) -> int | None:
        said = {option.dimension for token in self.select(Role.CONDITION) for option in token.value}
        said |= {NAMED_DETAIL + token.value for token in self.select(Role.DETAIL)}
        said |= {token.role.value for token in self.select(Role.PER)}
        lengths = (len(token.text) for token in self.select(Role.SUBJECT) if token.text in slot.words)
        return max(lengths, default=0 if said & slot.dimensions else None)

    def _measure_label(self) -> int | None:
        """Measure a label, which follows its conditions and may share a word with the last."""
        last = "".join(token.text for token in self.select(*NAMING)[-1:])
        lengths = (len(label) for label in self.entry.naming if last.endswith(label))
        return None if self.select(Role.TIER) else max(lengths, default=None)


@dataclass(frozen=True)
class Scanner:
    """A normalised text, with what its readings have in common."""

    text: str
    today: date
    places: Mapping[str, Meaning] = field(default_factory=dict)
    is_heading: bool = False
    _matches: dict[tuple[int, int], list[Match]] = field(default_factory=dict)

    @cached_property
    def pieces(self) -> set[str]:
        """All its substrings that could be words."""
        text = self.text
        return {text[start : start + size + 1] for start in range(len(text)) for size in range(LONGEST_WORD)}

    def read(self, entry: Entry) -> Clause:
        """Read it in the words of an entry."""
        tokens = self._cut(entry)
        if not self.pieces.isdisjoint(CHANGES) and not self.pieces.isdisjoint(load_comparisons()):
            comparing = self._cut(entry, CHANGES)
            tokens = comparing if any(token.role is Role.COMPARISON for token in comparing) else tokens
        clause = Clause(entry, tuple(_bind_events(tokens, self.today)))
        marked = (
            token if _is_usable(clause, position) else token._replace(role=Role.UNKNOWN)
            for position, token in enumerate(clause.tokens)
        )
        return Clause(entry, tuple(marked))

    def _cut(self, entry: Entry, *first: dict[str, Meaning]) -> list[Token]:
        layers = (*first, *entry.layers, self.places, COUNTERS if get_pattern("for_places").search(self.text) else {})
        words = dict(ChainMap(*({word: layer[word] for word in self.pieces if word in layer} for layer in layers)))
        lean = 1 if entry.has(Trait.AHEAD) else -1

        def match(start: int) -> Iterator[Match]:
            if (lean, start) not in self._matches:
                reader = RangeReader(self.text, self.today, lean, self.is_heading)
                self._matches[lean, start] = list(reader.match(start))
            for end, meaning in self._matches[lean, start]:
                if meaning.role is not Role.LIMIT or _fits_unit(meaning.value, entry):
                    yield end, meaning

        return cut_words(self.text, words, match)


def _fits_unit(limit: Limit, entry: Entry) -> bool:
    """Check the unit of a threshold. Per cent is checked later, since a share has it too."""
    if entry.indicator.unit == RATE_CODE and not limit.unit:
        return not 0 < limit.number <= 1
    return limit.unit in ("", PERCENT, *entry.units, *entry.naming)


def _bind_events(words: Sequence[Token], today: date) -> list[Token]:
    """Turn the times that belong to a word such as 入党 into conditions, whose ranges may be open."""
    tokens = list(words)
    for position, event in enumerate(words):
        if event.role is not Role.EVENT or _has_condition(words, event.value):
            continue
        for index in _find_times(tokens, position):
            span, form = tokens[index].value
            if form not in (Form.START, Form.END) and span.first <= today:
                first = None if form in (Form.UNTIL, Form.BEFORE) else span.first
                last = None if form is Form.SINCE else span.last
                tokens[index] = Token(tokens[index].text, *build_day_condition(event.value, first, last))
    return tokens


def _find_times(tokens: Sequence[Token], event: int) -> list[int]:
    """Find the time beside an event with those that are joined to it, or that of 今年有多少人入党."""
    times = [index for index, token in enumerate(tokens) if token.role is Role.PERIOD]
    for indexes in (range(event - 1, -1, -1), range(event + 1, len(tokens))):
        beside: list[int] = []
        for index in (index for index in indexes if tokens[index].role not in (Role.FILLER, Role.AND, Role.OR)):
            if index not in times or (beside and abs(index - beside[-1]) == 1 and not _is_range(tokens, index)):
                break
            beside.append(index)
        if beside:
            return beside
    between = "".join(token.text for token in tokens[times[0] + 1 : event]) if len(times) == 1 else ""
    return times if get_pattern("how_many_first").match(between) else []


def _is_range(tokens: Sequence[Token], index: int) -> bool:
    return tokens[index].value.form in (Form.SINCE, Form.BEFORE)


def _has_condition(tokens: Sequence[Token], dimension: str) -> bool:
    return any(token.role is Role.CONDITION and token.value[0].dimension == dimension for token in tokens)


def _is_usable(clause: Clause, position: int) -> bool:
    token = clause.tokens[position]
    before = clause.tokens[position - 1] if position else token
    match token.role:
        case Role.CONDITION:
            return token.value[0].dimension in clause.entry.dimensions
        case Role.EVENT:
            return _has_condition(clause.tokens, token.value)
        case Role.AMONG:  # 4月中 is the middle of April.
            return before.role is not Role.PERIOD or len(token.text) > 1
        case Role.DETAIL:  # 多少个民族 does not count members.
            typed = "".join(word.text for word in clause.tokens[: position + 1])
            return _has_condition(clause.tokens, token.value) or not get_pattern("how_many").search(
                typed.removesuffix(token.text)
            )
        case Role.TIER:
            return _fits_level(clause, position)
        case Role.NEGATION | Role.LIMIT | Role.RANKING:
            return _fits_rows(clause, token.role)
    return token.role is not Role.UNSUPPORTED or _names_holders(clause, position)


def _names_holders(clause: Clause, position: int) -> bool:
    """Check whether a word for organisations only says whose number is meant: 农村党组织的到会率."""
    rest = "".join(token.text for token in clause.tokens[position:])
    is_first = not any(token.role in (*NAMING, Role.QUANTITY, Role.WHICH) for token in clause.list_earlier(position))
    return is_first and bool(get_pattern("holders").match(rest))


def _fits_level(clause: Clause, position: int) -> bool:
    """Check a bare level. Before the name of an indicator it asks for a table: 社区党员数."""
    is_chosen = bool(clause.select(Role.LIMIT, Role.RANKING))
    if _is_listed(clause.tokens, position):
        return False
    if clause.is_asked_for(position):
        return is_chosen or (clause.entry.has(Trait.OCCURS) and not clause.select(Role.SHARE, Role.OF, Role.PER))
    is_first = not any(token.role in (*NAMING, Role.QUANTITY) for token in clause.list_earlier(position))
    return is_first or is_chosen


def _is_listed(tokens: Sequence[Token], position: int) -> bool:
    """Check whether a level is one item of a list, and so is counted itself: 支部数和党员数."""
    for side in (tokens[:position][::-1], tokens[position + 1 :]):
        roles = (token.role for token in side if token.role not in (Role.FILLER, Role.QUANTITY))
        if next(roles, None) is Role.AND:
            return True
    return False


def _fits_rows(clause: Clause, role: Role) -> bool:
    """Check a word that chooses among the rows of a table."""
    if role is Role.RANKING:
        return bool(clause.select(Role.TIER, Role.GROUPING))
    others = (Role.RANKING,) if role is Role.NEGATION else ()
    return clause.asks_for_places and len(clause.select(Role.NEGATION, Role.LIMIT, *others)) == 1
