"""Build the demo's tree of organisations: the real streets and communities, with typical units and branches."""

import csv
import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from pathlib import Path
from random import Random

from taizhang.seeds.gatherings import PLACES

UNITS = [
    "区委老干部局",
    "区委办公室",
    "区人大机关",
    "区政府办公室",
    "区政协机关",
    "区委组织部",
    "区委宣传部",
    "区委统战部",
    "区委政法委",
    "区编办",
    "区直机关工委",
    "区委党校",
    "区信访局",
    "区档案局",
    "区总工会",
    "团区委",
    "区妇联",
    "区科协",
    "区工商联",
    "区残联",
    "区红十字会",
    "区文联",
    "区发改统计局",
    "区教育体育局",
    "区科技局",
    "区工信委",
    "区民政局",
    "区司法局",
    "区财政局",
    "区人社局",
    "区城建局",
    "区交通运输局",
    "区农委",
    "区林业局",
    "区水务局",
    "区商务局",
    "区文化旅游局",
    "区卫计委",
    "区审计局",
    "区环保局",
    "区安监局",
    "区食药监局",
    "区工商质监局",
    "区城市管理局",
    "区城管执法局",
    "区房管局",
    "区园林局",
    "区市政局",
    "区环卫处",
    "区人防办",
    "区物价办",
    "区粮食局",
    "区招商局",
    "区金融办",
    "区政务服务中心",
    "区机关事务局",
    "区法院",
    "区检察院",
    "区公安分局",
    "区国土分局",
    "区规划分局",
    "区税务局",
    "区疾控中心",
    "区人民医院",
    "区中医院",
    "区图书馆",
    "二七商圈管委会",
    "马寨产业集聚区管委会",
    "樱桃沟景区管委会",
]

BUSINESS_FIRST = [
    "中原",
    "商都",
    "金水源",
    "嵩岳",
    "黄河",
    "豫丰",
    "德和",
    "鑫源",
    "万隆",
    "恒通",
    "兴达",
    "正弘",
    "华启",
    "瑞景",
    "同创",
    "天成",
    "博远",
    "宏图",
    "汇智",
    "启明",
    "安泰",
    "众合",
    "佳业",
    "卓越",
]
BUSINESS_LAST = [
    "商贸有限公司",
    "科技有限公司",
    "物流有限公司",
    "食品有限公司",
    "实业有限公司",
    "物业服务有限公司",
    "建筑工程有限公司",
    "文化传媒有限公司",
    "电子商务有限公司",
    "医药有限公司",
    "律师事务所",
    "会计师事务所",
    "社会工作服务中心",
    "养老服务中心",
    "志愿服务协会",
]
BUILDINGS = ["商务楼宇", "专业市场", "电商港", "产业园", "商圈", "物流园"]

DIVISIONS = Path(__file__).parent / "data" / "divisions-410103.csv"
SUFFIX = re.compile(r"(居民管理委员会|居民委员会|管理委员会|委员会|拟居委会|居委会|委会)$")
ORDINALS = "一二三四五六七八九"
UNITS_OF = {  # Keyed by the kind of organisation: its relation to its work unit, and the kind of that unit.
    "unit": ("legal_person", "机关"),
    "street": ("legal_person", "街道（镇）"),
    "community": ("legal_person", "社区（村）"),
    "joint_branch": ("joint", "非公有制企业"),
}
KINDS = {"A": "社区（村）", "B": "社区（村）", "C": "机关", "D": "非公有制企业"}


@dataclass(slots=True, eq=False)
class DemoOrganization:
    """The plan of one organisation in the demo's tree, before it is stored in the database."""

    code: str
    name: str
    short: str
    kind: str
    category: str
    parent: DemoOrganization | None = None
    size: int = 0  # The number of members.
    groups: int = 0
    children: list[DemoOrganization] = field(default_factory=list)

    def add(self, child: DemoOrganization) -> DemoOrganization:
        """Add `child` below this organisation, and return it."""
        child.parent = self
        self.children.append(child)
        return child

    def all(self) -> Iterator[DemoOrganization]:
        """Yield this organisation and all below it, parents first."""
        yield self
        for child in self.children:
            yield from child.all()

    @property
    def above(self) -> DemoOrganization:
        """The parent organisation. Raise LookupError for the district, which has none."""
        if self.parent is None:
            raise LookupError(self.name)
        return self.parent

    @property
    def reviewer(self) -> DemoOrganization:
        """The nearest organisation above this branch that has a Party-building office."""
        return self.above.above if self.above.kind == "community" else self.above


def build_district(random: Random) -> DemoOrganization:
    """Build the demo's whole tree of organisations in memory, and return its root."""
    root = DemoOrganization("410103", "二七区委", "二七区", "district", "C")
    communities = _add_streets(root)
    for community in communities:
        _add_branches(community, random.choice((2, 3, 3, 3, 4, 4)), random)
    for street in list(root.children):
        _street_bodies(street, random)
    for number, name in enumerate(UNITS, start=1):
        unit = root.add(DemoOrganization(f"410103U{number:02d}", f"{name}党委", name, "unit", "C"))
        _add_branches(unit, random.choice((2, 3, 3, 4)), random)
    return root


def _add_streets(root: DemoOrganization) -> list[DemoOrganization]:
    """Add the streets and communities of the public division file to `root`, and return the communities."""
    streets: dict[str, DemoOrganization] = {}
    communities = []
    with DIVISIONS.open(encoding="utf-8") as lines:
        for row in csv.DictReader(lines):
            if row["level"] == "street":
                rural = row["name"].endswith("镇")
                name = f"{row['name']}党委" if rural else f"{row['name']}党工委"
                body = DemoOrganization(row["code"], name, row["name"], "street", "B" if rural else "A")
                streets[row["code"]] = root.add(body)
            elif row["level"] == "village":
                street = streets[row["parent_code"]]
                short = SUFFIX.sub("", row["name"])
                category = "B" if short.endswith("村") or street.category == "B" else "A"
                communities.append(
                    street.add(DemoOrganization(row["code"], f"{short}党委", short, "community", category))
                )
    return communities


def _add_branches(parent: DemoOrganization, number: int, random: Random) -> None:
    """Add `number` branches of random size to a community or unit."""
    for index in range(number):
        ordinal = ORDINALS[index]
        # The first branch of a unit must be large enough to staff its office.
        least = 18 if parent.kind == "unit" and index == 0 else 4
        size = max(least, round(random.gauss(27 if parent.category != "B" else 21, 7)))
        _branch(parent, f"第{ordinal}支部", size, f"{index + 1:02d}")


def _branch(parent: DemoOrganization, short: str, size: int, suffix: str) -> DemoOrganization:
    base = parent.short
    code = f"{parent.code}-{suffix}"
    branch = DemoOrganization(code, f"{base}{short}", short, "branch", parent.category, size=size)
    branch.groups = 0 if size < 18 else 2 if size < 30 else 3
    return parent.add(branch)


def _street_bodies(street: DemoOrganization, random: Random) -> None:
    """Add to `street` the branch of its own office, and branches of businesses and social organisations."""
    branch = _branch(street, "机关支部", random.randint(16, 26), "01")
    branch.category = "C"
    for index in range(random.randint(8, 12)):
        joint = random.random() < 0.4
        if joint:
            name = f"{street.short}{random.choice(BUSINESS_FIRST)}{random.choice(BUILDINGS)}联合支部"
        else:
            name = f"{random.choice(BUSINESS_FIRST)}{random.choice(BUSINESS_LAST)}支部"
        size = max(3, round(random.gauss(13, 6)))
        kind = "joint_branch" if joint else "branch"
        body = DemoOrganization(
            f"{street.code}-D{index + 1:02d}", name, name.removeprefix(street.short), kind, "D", size=size
        )
        body.groups = 2 if size >= 20 else 0
        street.add(body)


def describe_organization(body: DemoOrganization) -> dict[str, object]:
    """Return the fictional details of a demo organisation: contact, work unit and last election.

    The election is recent enough that the term is still running on the demo's day.
    """
    random = Random(body.code)
    term = 5 if body.kind in ("district", "street", "unit", "community") else 3
    last = date(2017, 11, 30)
    situation, kind = UNITS_OF.get(body.kind, ("as_superior", ""))
    return {
        "elected_on": last - timedelta(days=random.randint(0, term * 365 - 240)),
        "meeting_place": random.choice(PLACES),
        "unit_name": body.above.short if body.kind == "branch" and body.category != "D" else body.short,
        "unit_kind": kind or KINDS[body.category],
        "unit_situation": situation,
        "unit_founding": "已建立党组织",
        "contact_phone": f"0371-1{random.randint(0, 9_999_999):07d}",  # no local number begins with 1
    }
