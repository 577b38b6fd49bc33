"""The sections of the briefing on a branch, which are what a new secretary takes over.

They have no amount of a single member, no reason for an absence, and no name of an applicant.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from uuid import UUID

from taizhang.domain.archives.briefings import open_work
from taizhang.domain.archives.briefings.duties import list_arrears, mention_last_year, tabulate_duties
from taizhang.domain.archives.briefings.fitting import Enumeration, Part, Section, take_fitting
from taizhang.domain.archives.briefings.scope import BriefingScope
from taizhang.domain.counts.indicators.duties.programme import list_requirements
from taizhang.domain.orgs.kind_rules import COMMITTEE_POSTS
from taizhang.domain.orgs.models import Group, Membership, Person, Post
from taizhang.domain.orgs.models.person import Standing
from taizhang.domain.orgs.people.namesakes import distinct_member_names
from taizhang.domain.reports.fields.printouts import SEPARATOR
from taizhang.domain.reports.typesetting.book import Text
from taizhang.domain.reports.typesetting.leaflet import LINE


def list_sections(scope: BriefingScope) -> Iterator[Section]:
    """Yield the sections of a branch's briefing."""
    names = distinct_member_names(scope.place.organization_id, scope.on)
    memberships = list(Membership.objects.on(scope.on).filter(organization=scope.place.organization_id))
    committee = Text(_describe_posts(scope, names) + scope.read_field("terms.text"))
    yield Section("班子和党小组", [committee, _read_groups(scope, names, memberships)])
    yield Section("党员", [_read_members(names, memberships)])
    yield Section("组织生活", [_read_gatherings(scope), *tabulate_duties(scope), *_list_overdue(scope)])
    if dues := scope.read_field("dues_held.text"):
        yield Section("党费", [Text(dues)])
    yield Section("未办结事项", list(open_work.list_parts(scope)))


def _describe_posts(scope: BriefingScope, names: Mapping[UUID, str]) -> str:
    held = Post.objects.on(scope.on).filter(organization=scope.place.organization_id, kind__in=COMMITTEE_POSTS)
    rows = held.select_related("person").order_by("starts_on", "person__sort_key")
    posts = sorted(rows, key=lambda post: COMMITTEE_POSTS.index(post.kind))
    titles = defaultdict[Person, list[str]](list)
    for post in posts:
        titles[post.person].append(post.get_kind_display())
    holders = [f"{'兼'.join(kinds)}：{names.get(person.pk, person.name)}" for person, kinds in titles.items()]
    return "；".join(holders) + "。" if holders else "未登记书记和委员。"


def _read_groups(scope: BriefingScope, names: Mapping[UUID, str], memberships: Sequence[Membership]) -> Part:
    groups = Group.objects.on(scope.on).filter(organization=scope.place.organization_id).order_by("starts_on", "pk")
    sizes = Counter(membership.group_id for membership in memberships)
    items = []
    for group in groups:
        leader = f"，组长{names[group.leader_id]}" if group.leader_id and group.leader_id in names else ""
        # No history is kept of who led a group or belonged to it.
        items.append(group.name if scope.on < scope.viewer.today else f"{group.name}（{sizes[group.pk]}人{leader}）")
    return Text(f"党小组{len(items)}个：{SEPARATOR.join(items)}。" if items else "未登记党小组。")


def _read_members(names: Mapping[UUID, str], memberships: Sequence[Membership]) -> Part:
    if not names:
        return Text("名册中没有党员。")
    probationary = {row.person_id for row in memberships if row.standing == Standing.PROBATIONARY}
    items = [f"{name}（预备）" if key in probationary else name for key, name in names.items()]
    remark = f"（含预备党员{len(probationary)}名）" if probationary else ""
    return partial(_print_members, f"共{len(names)}名{remark}", items)


def _print_members(count: str, names: Sequence[str], lines: int) -> Iterator[Text]:
    """Yield all `names` if they fit into `lines`, and otherwise only their count."""
    fits = len(take_fitting(names, lines * LINE - len(count))) == len(names)
    yield Text(f"{count}：{SEPARATOR.join(names)}。" if fits else f"{count}，名单见党员名册。")


def _read_gatherings(scope: BriefingScope) -> Part:
    names = {f"gatherings.held+{rule.code}": rule.short.zh for rule in list_requirements(scope.printout.catalogue)}
    scope.load(("gatherings.held", "gatherings.approved", "gatherings.attendance", *names), scope.year)
    held = scope.read("gatherings.held", scope.year).part
    if not held:
        return Text("本年尚未登记活动。")
    attendance = scope.read("gatherings.attendance", scope.year)
    approved = scope.read("gatherings.approved", scope.year).part
    remark = f"（其中已审核通过{approved}次）" if approved < held else ""
    lead = f"本年登记活动{held}次{remark}" + ("。" if attendance.value is None else f"，到会率{attendance.text}。")
    kinds = [f"{name}{count}次" for code, name in names.items() if (count := scope.read(code, scope.year).part)]
    return Text(f"{lead}各类记录（合并开展的分别计入）：{SEPARATOR.join(kinds)}。" if kinds else lead)


def _list_overdue(scope: BriefingScope) -> Iterator[Part]:
    if arrears := list_arrears(scope):
        items = [
            f"{row.requirement}{row.number}项（{'最早' if row.number > 1 else ''}{scope.name_day(row.since)}到期）"
            for row in arrears
        ]
        yield Enumeration(f"逾期未登记{mention_last_year(scope, arrears)}：", items, "类", is_unfinished=True)
