"""Every importer means the same organisation by a name, and none guesses."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

import pytest

from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.cells import WholeTree
from taizhang.domain.orgs.actions.placements import merge_organizations, move_organization, rename_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Membership, Organization, Placement
from taizhang.domain.records.models import Activity
from taizhang.domain.registers.models import Entry
from tests.domain.imports.district_lists_helpers import offered, told
from tests.domain.registers.imports.offering import workbook
from tests.support.factories import duties, orgs, registers
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import actor
from tests.support.scenarios.people import Cast, assemble
from tests.support.snapshots import built_once

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
MARCH, APRIL, JUNE = (date(2018, month, 1) for month in (3, 4, 6))
BRANCHES = {
    "FP": {"FP1": "枫坪村党支部", "FP2": "上枫坪村党支部", "FP3": "竹溪村党支部", "FP4": "赵庄村党支部"},
    "DA": {"DA1": "赵庄村党支部", "DA2": "柳林村党支部", "DA3": "石桥村党支部", "DA4": "河口村党支部"},
    "XQ": {"XQ1": "西前街社区第一支部", "XQ2": "西前街社区第二支部", "XQ3": "西前街社区第十支部"},
    "NS": {"NS1": "南山村第一党支部", "NS2": "南山村第二党支部"},
}
# The township in another column, the name in the row, and the code of the branch that is meant.
CERTAIN = [
    ("", "西前街社区第一支部", "XQ1"),  # It was renamed twice.
    ("", "西前街社区红星党支部", "XQ1"),
    ("", "西前街社区先锋党支部", "XQ1"),
    ("", "西前街红星党支部", "XQ1"),
    ("", "西前街社区第二支部", "XQ2"),  # It is renamed from a future day.
    ("", "西前街社区朝阳党支部", "XQ2"),
    ("", "西前街第二党支部", "XQ2"),
    ("", "西前街社区第二", "XQ2"),
    ("", "中共西前街社区第２支部委员会", "XQ2"),
    ("", "西前街社区第十支部", "XQ4"),  # XQ3 had this name before.
    ("", "FP3", "FP3"),
    ("", "ＦＰ３", "FP3"),
    ("", "竹溪", "FP3"),
    ("", "竹溪党支部", "FP3"),
    ("", "竹溪村委会", "FP3"),
    ("", "枫坪乡竹溪", "FP3"),
    ("", "大安镇/赵庄", "DA1"),
    ("枫坪乡", "竹溪", "FP3"),
    ("枫坪乡", "枫坪", "FP1"),
    ("枫坪乡", "上枫坪", "FP2"),
    ("枫坪乡", "赵庄", "FP4"),
    ("大安镇", "赵庄村党支部", "DA1"),
    ("大安", "赵庄村", "DA1"),
]
# The same for names that are asked about, with the branches that must be offered first.
UNCERTAIN = [
    ("", "赵庄", {"FP4", "DA1"}),
    ("", "赵庄村党支部", {"FP4", "DA1"}),
    ("", "南山村", {"NS1", "NS2"}),
    ("", "枫坪", {"FP1"}),  # It may be the township too.
    ("", "南山", {"NS1", "NS2"}),
    ("", "石桥村党支部", {"DA2"}),  # It was merged into DA2.
    ("大安镇", "竹溪", {"FP3"}),
    ("城关镇", "上枫坪", {"FP2"}),
]
KEPT = """
register: kept
version: 1
title: {zh: 阵地台账}
basis: {document: 阵地管理办法}
valid: {from: 2018-01-01, to: 2018-12-31}
of: organization
kept_by: [district, branch]
key: name
fields:
  name: {type: text, required: true, label: {zh: 阵地名称}}
"""
PARTNER = "  partner: {type: organization, required: true, among: {kinds: [branch]}, label: {zh: 共建对象}}"


@dataclass(frozen=True)
class Importer:
    """A kind of file: its other headings, the cells of a numbered row, and the query for the owners of stored rows."""

    kind: str
    headings: Sequence[str]
    write_cells: Callable[[int], Sequence[str]]
    list_owners: Callable[[], Iterable[tuple[object, str]]]
    answers: Mapping[str, str] = field(default_factory=dict)
    owner_heading: str = "所在支部"


def name_person(number: int) -> str:
    return f"钱{chr(ord('伟') + number)}"


IMPORTERS = {
    "meetings": Importer(
        "meetings",
        ["议题", "召开日期", "会议类型"],
        lambda number: [name_person(number), f"2018-04-{number + 2:02}", "主题党日"],
        lambda: Activity.objects.values_list("held_on", "organization__code"),
        {"duties": "later"},
    ),
    "roster": Importer(
        "people",
        ["姓名", "出生年月", "入党时间", "人员类别"],
        lambda number: [name_person(number), "1960.03", "1990.07", "正式"],
        lambda: Membership.objects.filter(person__name__startswith="钱").values_list(
            "person__name", "organization__code"
        ),
    ),
    "applicants": Importer(
        "register",
        ["姓名", "申请入党时间"],
        lambda number: [name_person(number), "2018.5.7"],
        lambda: Entry.objects.values_list("name", "organization__code"),
        {"register": "joining-the-party"},
    ),
    "register": Importer(
        "register",
        ["阵地名称"],
        lambda number: [name_person(number)],
        lambda: Entry.objects.values_list("name", "organization__code"),
        {"register": "kept"},
        "所属组织",
    ),
}
every_importer = pytest.mark.parametrize("importer", IMPORTERS.values(), ids=IMPORTERS.keys())


@dataclass(frozen=True)
class Township:
    """The scope of a user who may import into one township."""

    path: str

    def covers(self, path: str) -> bool:
        return path.startswith(self.path)


def rename(code: str, name: str, on: date) -> None:
    organization = Organization.objects.get(code=code)
    rename_organization(organization=organization, name=name, short_name="", on=on, because="更名", by=SEED)


@built_once
def assemble_with_villages() -> Cast:
    cast = assemble()
    duties.pack()
    above = {code: orgs.street(code=code, name=name) for code, name in (("FP", "枫坪乡党委"), ("DA", "大安镇党委"))}
    above["XQ"] = orgs.organization(Kind.COMMUNITY, cast.street, code="XQ", name="西前街社区党委")
    above["NS"] = orgs.organization(Kind.GENERAL, above["DA"], code="NS", name="南山村党总支")
    branches = {
        code: orgs.branch(above[parent], code=code, name=name)
        for parent, names in BRANCHES.items()
        for code, name in names.items()
    }
    rename("XQ1", "西前街社区红星党支部", MARCH)
    rename("XQ1", "西前街社区先锋党支部", APRIL)
    rename("XQ2", "西前街社区朝阳党支部", JUNE)
    rename("XQ3", "西前街社区夕阳红党支部", MARCH)
    orgs.branch(above["XQ"], code="XQ4", name="西前街社区第十支部", founded_on=APRIL)
    merge_organizations(organization=branches["DA3"], into=branches["DA2"], on=APRIL, because="合村", by=SEED)
    rename("DA4", "河口新区党支部", MARCH)
    move_organization(organization=branches["DA4"], under=above["FP"], on=APRIL, because="区划调整", by=SEED)
    registers.register("joining-the-party")
    registers.register(text=KEPT)
    registers.register(text=KEPT.replace("register: kept", "register: paired") + PARTNER)
    return cast


@pytest.fixture(autouse=True)
def cast(db):
    return assemble_with_villages()


def write_rows(importer, cases):
    rows = [[township, name, *importer.write_cells(number)] for number, (township, name, _code) in enumerate(cases)]
    return [["乡镇", importer.owner_heading, *importer.headings], *rows]


def preview(cast, importer, file, answers=None, where=None):
    answers = {**importer.answers, **(answers or {})}
    given = {"where": where or WholeTree(), "by": actor(cast.district_officer), "fictional": True}
    return import_runs.preview(kind=importer.kind, file=file, name="表.xlsx", answers=answers, **given).run


def take(cast, importer, file, answers=None) -> list[str]:
    """Import a file, and return the codes of the owners of its rows, in their order."""
    run = preview(cast, importer, file, answers)
    assert (run.refused, run.open_questions) == ([], [])
    import_runs.apply_in_transaction(run=run, where=WholeTree(), by=actor(cast.district_officer), fictional=True)
    return [code for _name, code in sorted(importer.list_owners())]


@every_importer
def test_a_code_a_former_name_and_a_unique_short_name_are_found(cast, importer):
    # A roster repeats a township in the empty cells below it, so the rows without one come first.
    assert take(cast, importer, workbook(*write_rows(importer, CERTAIN))) == [code for *_texts, code in CERTAIN]


@every_importer
@pytest.mark.parametrize("layout", ["sections", "sheets"])
def test_a_section_or_a_sheet_tells_namesakes_apart(cast, importer, layout):
    headings, first, second = (row[1:] for row in write_rows(importer, [("", "赵庄", "")] * 2))
    if layout == "sections":
        file = workbook(headings, ["一、枫坪乡"], first, ["二、大安镇"], second)
    else:
        file = workbook(枫坪=[headings, first], 大安镇=[headings, second])
    assert take(cast, importer, file) == ["FP4", "DA1"]


@every_importer
def test_an_uncertain_name_is_asked_about_with_the_right_branches_first(cast, importer):
    rows = write_rows(importer, UNCERTAIN)
    questions = preview(cast, importer, workbook(*rows)).open_questions
    answers = {}
    for question, (_township, name, likely) in zip(questions, UNCERTAIN, strict=True):
        options = [(code, label) for code, label in question["options"] if code != "NS"][: len(likely)]
        assert question["key"].endswith(name)
        assert {code for code, _label in options} == likely, name
        assert len({label for _code, label in options}) == len(likely)
        answers[question["key"]] = max(likely)
    assert take(cast, importer, workbook(*rows), answers) == list(answers.values())


@every_importer
def test_an_earlier_answer_comes_before_a_short_name(cast, importer):
    key = "office:竹溪" if importer.kind == "register" else "branch:竹溪"
    rows = [row[1:] for row in write_rows(importer, [("", "竹溪", ""), ("", "上枫坪", "")])]
    assert take(cast, importer, workbook(*rows), {key: "DA2"}) == ["DA2", "FP2"]


@every_importer
def test_no_name_leads_beyond_the_scope(cast, importer):
    where = Township(Placement.objects.get(organization__code="DA").path)
    # 河口村党支部 had this name in the township, and has been moved to another one since.
    foreign = [("", "河口村党支部", ""), ("", "竹溪", ""), ("", "西前街社区第一支部", ""), ("枫坪乡", "赵庄", "")]
    own = [("", name, "") for name in ("赵庄", "柳林", "柳林村", "DA1")]
    run = preview(cast, importer, workbook(*write_rows(importer, [*own, *foreign])), where=where)
    assert len(run.refused) + len(run.open_questions) == len(foreign)
    offered_codes = {code for question in run.open_questions for code, _label in question["options"]}
    assert offered_codes <= {"DA", "DA1", "DA2", "NS", "NS1", "NS2", "-"}
    assert not any("河口新区" in fault["message"] for fault in run.refused)


def test_a_meeting_belongs_to_the_branch_that_had_the_name_on_its_day(cast):
    rows = [["支部", "议题", "召开日期", "会议类型"]]
    for day in ("2018-02-06", "2018-05-08"):
        rows += [[name, "学习党章", day, "主题党日"] for name in ("石桥村党支部", "西前街社区第十支部")]
    owners = take(cast, IMPORTERS["meetings"], workbook(*rows), {"branch:石桥村党支部": "DA2"})
    assert owners == ["DA3", "XQ3", "DA2", "XQ4"]

    # A meeting before a village's founding is not one of its older namesake in another township.
    orgs.branch(Organization.objects.get(code="DA"), name="竹溪村党支部", founded_on=APRIL)
    early = workbook(大安镇=[rows[0], ["竹溪", "学习党章", "2018-02-06", "主题党日"]])
    run = preview(cast, IMPORTERS["meetings"], early)
    assert (run.added, len(run.refused)) == (0, 1)


def test_a_field_of_a_register_reads_the_same_names(cast):
    partners = Entry.objects.values_list("name", "values__partner")
    importer = replace(IMPORTERS["register"], answers={"register": "paired"}, list_owners=partners.all)
    cases = [(name, code) for township, name, code in CERTAIN if not township]
    rows = [["阵地名称", "共建对象"], *([name_person(number), name] for number, (name, _code) in enumerate(cases))]
    answers = {"organization": cast.district.code}
    unclear = preview(cast, importer, workbook(*rows, ["孙甲", "赵庄"], ["孙乙", "石桥村党支部"]), answers)
    first, second = (fault["message"] for fault in unclear.refused)
    assert "Similar names: 赵庄村党支部（FP4）" in first
    assert "Similar names: 柳林村党支部" in second
    assert take(cast, importer, workbook(*rows), answers) == [code for _name, code in cases]


def test_an_employer_does_not_contradict_the_branch_of_an_applicant(cast):
    rows = [["姓名", "所在支部", "工作单位", "申请入党时间"], ["钱甲", "竹溪村党支部", "区教育局", "2018.5.7"]]
    assert take(cast, IMPORTERS["applicants"], workbook(*rows)) == ["FP3"]


def test_a_list_of_organisations_does_not_found_a_renamed_branch_again(cast):
    headings = ["党组织名称", "上级党组织"]
    former = ["西前街社区第一支部", "西前街社区"]
    seen = offered(headings, former, ["竹溪党支部", "枫坪"], ["新桥村党支部", "大安"])
    assert (seen.run.added, seen.run.changed, seen.run.unchanged, told(seen)) == (1, 0, 2, [])
    # Beside its former bearer, the name is that of a new branch.
    assert offered(headings, former, ["西前街社区先锋党支部", "西前街社区"]).run.added == 1


def test_a_list_of_posts_reads_the_same_names(cast):
    for code, name in (("XQ1", "钱甲"), ("FP3", "钱乙"), ("DA2", "钱丙")):
        orgs.person(Organization.objects.get(code=code), name=name)
    rows = [["西前街社区第一支部", "钱甲", "书记"], ["竹溪", "钱乙", "书记"], ["石桥村党支部", "钱丙", "书记"]]
    seen = offered(["党组织", "姓名", "职务"], *rows, ["赵庄", "钱丙", "书记"])
    assert [(row, message) for row, _column, message in told(seen)] == [
        (4, "石桥村党支部 was closed or mer"),
        (5, "2 organisations are call"),
    ]
    assert (seen.run.added, seen.run.open_questions) == (2, [])
