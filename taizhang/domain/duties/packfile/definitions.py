"""The dataclasses that make up a parsed rule pack, and the codes that a pack file may use."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cache

from taizhang.core.rule_files.wording import Wording
from taizhang.domain.orgs.kinds import district_text
from taizhang.kernel.language import localize
from taizhang.kernel.period_kind import PeriodKind
from taizhang.kernel.points import Rule
from taizhang.kernel.recurrence import Every, Rhythm
from taizhang.kernel.rules.conditions import Condition
from taizhang.kernel.rules.expressions import Fact, Values
from taizhang.kernel.voting.share import Share

CATEGORIES = {
    "A": ("街道社区", "streets and communities"),
    "B": ("乡镇农村", "townships and villages"),
    "C": ("直属机关", "district offices"),
    "D": ("非公企业和社会组织", "non-public enterprises and social organisations"),
}
LEVELS = {
    "W": ("党委、党工委", "committee"),
    "Z": ("党总支", "general branch"),
    "S": ("党支部", "branch"),
    "X": ("党小组", "group"),
}
KINDS = {
    "district": (district_text("{district}委"), "district committee"),
    "street": ("街道、乡镇党（工）委", "street or town committee"),
    "unit": (district_text("{district}直单位党组织"), "district unit committee"),
    "community": ("村（社区）党组织", "community or village committee"),
    "general": ("党总支", "general branch"),
    "branch": ("党支部", "branch"),
    "joint_branch": ("联合党支部", "joint branch"),
    "temporary_branch": ("临时党支部", "temporary branch"),
}
STUDY_GROUP = "study_group"  # The sessions of the study group (理论学习中心组) do not count as organisational life.
ATTENDEES = {
    "members": ("全体党员", "all members"),
    "committee": ("支委会成员", "committee members"),
    STUDY_GROUP: ("中心组成员（领导班子）", "members of the study group (the leading body)"),
    "group": ("党小组成员", "members of the group"),
    "leaders": ("党员领导干部", "leading cadres"),
    "birthday_members": ("当期过政治生日的党员", "members whose political birthday it is"),
    "voters": ("有表决权的党员", "members with a vote"),
    "persons": ("有关人员", "the persons concerned"),
}
# The kinds of information about people that the record of a requirement can ask for.
ASKS = {
    "roll": ("应到、实到", "who of those expected was there"),
    "talk": ("谈话双方", "who talked with whom"),
    "birthdays": ("过政治生日的党员", "whose political birthday it was"),
    "people": ("参加人员", "who took part"),
    "dues": ("应交、已交金额和未交党员", "what was due and paid, and who has not paid"),
    "nothing": ("不登记人员", "nobody by name"),
}
# The defaults for `asks` when a pack omits it. The evidence in the record decides first, and then the attendees.
ASKS_BY_EVIDENCE = {
    "roll": "roll",
    "talks": "talk",
    "receipts": "dues",
    "matter": "nothing",
    "contact": "nothing",
    "analysis": "nothing",
}
ASKS_BY_ATTENDEES = {"persons": "people", "birthday_members": "birthdays"}
# The essential requirements of the supplied packs. They are also the default for a pack that lists none.
USUAL_ESSENTIALS = {"L01": "支部党员大会", "L04": "党课", "L06": "组织生活会", "L07": "民主评议党员"}
RED_THEME = ("红色主题教育", "Revolutionary heritage")  # The only theme of gatherings in a pack that lists none.
METHODS = {
    "record": ("查阅记录", "read a record"),
    "interview": ("访谈", "ask people"),
    "look": ("实地查看", "look around"),
    "test": ("现场核对", "check it there"),
}
GRADES = {
    "O": ("官方网站", "official site"),
    "M": ("官方文本的转载", "copy of an official text"),
    "N": ("新闻报道", "news"),
    "L": ("地方方案或资料库", "local scheme or document library"),
    "G": ("公开代码库", "public repository"),
    "C": ("推算、建议", "computed or proposed"),
    "U": ("未核实", "unverified"),
}
FACTS = {
    "category": Fact(str, "组织类别", "category", CATEGORIES),
    "level": Fact(str, "层级", "level", LEVELS),
    "kind": Fact(str, "组织种类", "kind", KINDS),
    "formal_members": Fact(int, "正式党员数", "formal members"),
    "probationary_members": Fact(int, "预备党员数", "probationary members"),
    "members": Fact(
        int,
        "党员数",
        "members",
        present=("有直属党员", "has members of its own"),
        absent=("无直属党员", "has no members of its own"),
    ),
    "voters": Fact(int, "有表决权的党员数", "members with a vote"),
    "has_committee": Fact(
        bool,
        "有支委会",
        "has a committee",
        present=("设有支委会", "has a committee"),
        absent=("未设支委会", "has no committee"),
    ),
    "committee_members": Fact(int, "支委会成员数", "committee members"),
    "group_count": Fact(
        int,
        "党小组数",
        "groups",
        present=("设有党小组", "has Party groups"),
        absent=("未设党小组", "has no Party groups"),
    ),
    "leading_cadres": Fact(
        int,
        "党员领导干部数",
        "leading cadres",
        present=("有党员领导干部", "has leading cadres"),
        absent=("无党员领导干部", "has no leading cadres"),
    ),
    "term_ends_within_year": Fact(
        bool,
        "本年内任期届满",
        "term ends within the year",
        present=("本年内任期届满", "the term ends this year"),
        absent=("本年内任期未届满", "the term does not end this year"),
    ),
    "floating_members": Fact(int, "流动党员数", "floating members"),
    "exempt_members": Fact(int, "可不参加的党员数", "exempt members"),
    "year": Fact(int, "年份", "year", is_year=True),
}
TERM_YEARS = "term_years"  # The fact that a rhythm may follow. Conditions cannot name it.
# Words for the kinds of evidence that may be stored but never required (整治形式主义为基层减负若干规定, 2024).
PICTURE_WORDS = frozenset(
    ["photo", "photograph", "video", "audio", "picture", "image", "screenshot", "track", "location", "facial", "selfie"]
)
PICTURE_CHARACTERS = ("照片", "图片", "视频", "影像", "录像", "录音", "截图", "定位", "轨迹", "人脸")


@dataclass(frozen=True)
class Document:
    """A regulation or other document on which rules are based. `grade` rates how reliable its source is."""

    code: str
    title: Wording
    issued: str
    grade: str
    url: str

    def words(self, lang: str) -> str:
        """Return the document's title in the language `lang`."""
        return self.title.words(lang)


@dataclass(frozen=True)
class Basis:
    """A citation of the document and article on which a rule is based. An empty `article` cites all of it."""

    document: Document
    article: str
    quote: str = ""

    @property
    def grade(self) -> str:
        """The code in `GRADES` that rates how reliable the source of the cited document is."""
        return self.document.grade

    @property
    def url(self) -> str:
        """The address of the cited document's official page, or "". Copies on other sites are not linked."""
        return self.document.url

    def words(self, lang: str) -> str:
        """Return the citation in the language `lang`, as title and article: 《…》第11条."""
        if not self.article:
            return self.document.words(lang)
        return self.document.words(lang) + localize(lang, zh=f"第{self.article}条", en=f", Art. {self.article}")


@dataclass(frozen=True)
class LineRule:
    """The definition of one line on the programme's overview page.

    The line shows either an `indicator`, optionally as a share `of` another indicator, or the state of a `schedule`.
    """

    name: Wording
    indicator: str = ""
    of: str = ""
    schedule: str = ""  # A kind of report, the code of a requirement, or "assessment".


@dataclass(frozen=True)
class ProgrammeEntry:
    """The theme, a mechanism or a project of a district's programme, or a category of organisations.

    A project without `categories` addresses all organisations.
    """

    code: str
    name: Wording
    text: Wording
    source: Basis | None = None
    shows: tuple[LineRule, ...] = ()
    categories: tuple[str, ...] = ()
    leader: Wording | None = None
    institutions: tuple[str, ...] = ()
    registers: tuple[str, ...] = ()


@dataclass(frozen=True)
class LightThresholds:
    """The thresholds of the traffic light that shows how many duties an organisation has unfinished.

    It is green up to `green_up_to`, yellow up to `yellow_up_to`, and red above. It is expressly not a score.
    """

    green_up_to: int
    yellow_up_to: int
    statement: Wording
    source: Basis | None


@dataclass(frozen=True)
class VisitRule:
    """The minimum number of months between two inspection visits to one organisation, by any office."""

    apart_months: int
    statement: Wording
    source: Basis | None


@dataclass(frozen=True)
class SupervisionRule:
    """The kinds of organisation that must each have exactly one supervision group responsible for them."""

    covers: tuple[str, ...]
    statement: Wording
    source: Basis | None


@dataclass(frozen=True)
class Evidence:
    """One kind of evidence for a requirement, and how long it is retained.

    It is either part of the record itself (`in_record`) or a file, and either required or optional.
    """

    code: str
    name: Wording
    in_record: bool
    required: bool
    keep_years: int | None
    picture: bool = False  # Also true for recordings and location tracks.

    @property
    def permanent(self) -> bool:
        """Whether this evidence is retained for ever."""
        return self.keep_years is None


@dataclass(frozen=True)
class Parameter:
    """A number in a requirement that an office may change, with a description of its meaning."""

    value: int
    meaning: Wording


Parameters = Mapping[str, Parameter]


@dataclass(frozen=True)
class Attendance:
    """A requirement's rules on who attends its gatherings, and on the majorities needed.

    `asks` is the code of what a record must state about people, such as a roll. `quorum` is the share of `voters` that
    must be present, either at every meeting or only at meetings with a vote. `passing` is the share of eligible voters
    that must agree. `ceiling` is the largest share of the group `ceiling_of` that may get the best grade.
    """

    who: str
    voters: str
    asks: str = "roll"
    quorum: Share | None = None
    quorum_for_votes_only: bool = False
    passing: Share | None = None
    ceiling: Share | None = None
    ceiling_of: str = "formal_members"


@dataclass(frozen=True)
class RequirementPoints:
    """A requirement's point rules: awards for the `organization` and each `member`, and a deduction for a `miss`.

    Several requirements may share a rule.
    """

    organization: Rule | None = None
    member: Rule | None = None
    miss: Rule | None = None


class SwitchedOff(Condition):
    """The condition of a disabled requirement, which applies to no organisation.

    The requirement stays in the rule pack, so that references to it remain valid.
    """

    def holds(self, values: Values) -> bool:
        """Return False, because a disabled requirement applies to no organisation."""
        return False

    def why(self, values: Values, lang: str) -> str:
        """Return the explanation that the requirement is switched off, in the language `lang`."""
        return localize(lang, zh="该制度已停用", en="this requirement is switched off")


@dataclass(frozen=True)
class RequirementRule:
    """One requirement of a rule pack, such as the monthly theme day, as parsed from the pack file."""

    code: str
    order: int
    name: Wording
    short: Wording
    rule: Wording
    example: Wording
    note: Wording | None
    projects: tuple[str, ...]
    categories: tuple[str, ...]
    levels: tuple[str, ...]
    applies: Condition
    rhythm: Rhythm
    variants: tuple[tuple[Condition, Rhythm], ...]
    attendance: Attendance
    evidence: tuple[Evidence, ...]
    weight: int
    points: RequirementPoints
    combines_with: frozenset[str]
    basis: tuple[Basis, ...]
    source: Wording
    checked: bool
    proposed: tuple[str, ...]
    parameters: Parameters
    content: Mapping[str, object]

    def rhythm_for(self, values: Mapping[str, object]) -> Rhythm:
        """Return the requirement's schedule for an organisation with the facts `values`.

        The first matching variant applies, or else the general rhythm. A rhythm that depends on the term of office gets
        the organisation's own length of term.
        """
        rhythm = next((rhythm for condition, rhythm in self.variants if condition.holds(values)), self.rhythm)
        years = values.get(TERM_YEARS)
        return _with_years(rhythm, years) if rhythm.follows_term and isinstance(years, int) else rhythm

    def list_deciding_facts(self) -> set[str]:
        """List the names of the facts that decide whether the requirement applies, and what `rhythm_for` returns."""
        return {TERM_YEARS}.union(self.applies.names(), *(condition.names() for condition, _rhythm in self.variants))

    def rhythm_for_known_facts(self, known: Mapping[str, object]) -> Rhythm:
        """Return the requirement's schedule for an organisation, using only the facts in `known`.

        Variants of the schedule whose condition needs other facts are ignored.
        """
        return next(self._list_matching_variants(known), self.rhythm)

    def rhythm_of_occurrence(self, every: PeriodKind | None, known: Mapping[str, object]) -> Rhythm:
        """Return the requirement's schedule whose periods are of the kind `every`, such as months.

        `every` is None for a schedule of single days. If several schedules fit, a variant whose condition matches the
        organisation's `known` facts is preferred. If none fits, the general schedule is returned.
        """
        matching = next((rhythm for rhythm in self._list_matching_variants(known) if rhythm.every.kind is every), None)
        all_rhythms = (self.rhythm, *(rhythm for _condition, rhythm in self.variants))
        return matching or next((rhythm for rhythm in all_rhythms if rhythm.every.kind is every), self.rhythm)

    def _list_matching_variants(self, known: Mapping[str, object]) -> Iterator[Rhythm]:
        for condition, rhythm in self.variants:
            if condition.names() <= known.keys() and condition.holds(known):
                yield rhythm

    def is_for(self, level: str, category: str) -> bool:
        """Return whether organisations of `level` and `category` enter records for this requirement."""
        return (
            self.is_active and not self.is_derived_from_rolls and level in self.levels and category in self.categories
        )

    @property
    def is_derived_from_rolls(self) -> bool:
        """Whether this requirement is that leading cadres attend gatherings, which needs no records of its own.

        The attendance lists of other requirements' gatherings show whether it is met.
        """
        return self.attendees == "leaders" and self.rhythm.every is Every.EVENT

    @property
    def is_active(self) -> bool:
        """Whether the requirement is switched on in the rule pack."""
        return not isinstance(self.applies, SwitchedOff)

    @property
    def attendees(self) -> str:
        """The code in `ATTENDEES` of the people who are expected to attend."""
        return self.attendance.who

    @property
    def everyday_name(self) -> Wording:
        """The requirement's name as pages show it: the short name in Chinese, and the full name in English.

        The short English name suits only narrow columns.
        """
        return Wording(self.short.zh, self.name.en)

    @property
    def asks(self) -> str:
        """The code in `ASKS` of what a record must state about people, such as a roll, names or dues."""
        return self.attendance.asks

    @property
    def quorum(self) -> Share | None:
        """The share of the voters that must be present, or None if there is no quorum."""
        return self.attendance.quorum

    @property
    def passing(self) -> Share | None:
        """The share of those entitled to vote that must agree, or None if the requirement sets none."""
        return self.attendance.passing

    @property
    def organization_points(self) -> Rule | None:
        """The rule by which a gathering for this requirement earns points for the organisation, if any."""
        return self.points.organization

    @property
    def member_points(self) -> Rule | None:
        """The rule by which a gathering for this requirement earns points for the members present, if any."""
        return self.points.member

    @property
    def demands_picture(self) -> bool:
        """Whether the required evidence includes a photo, recording or location track."""
        return any(evidence.required and evidence.picture for evidence in self.evidence)


@cache  # The planner compares rhythms by identity, so equal arguments must give the same object.
def _with_years(rhythm: Rhythm, years: int) -> Rhythm:
    """Return `rhythm` adjusted to a term of office of `years` years.

    The period of notice is shortened if it would otherwise begin before the term does.
    """
    return replace(rhythm, years=years, notice_months=min(rhythm.notice_months, 12 * years - 1))
