"""Names as people have them, and names that mislead: kept as they are everywhere, or refused in a sentence."""

import io
from dataclasses import replace
from datetime import date
from io import BytesIO
from itertools import cycle

import openpyxl
import pytest

from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.cells import CellParser
from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organization
from taizhang.domain.orgs.actions.people import PersonEntry, register_people, register_person, update_person
from taizhang.domain.orgs.actions.placements import rename_organization
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.models import Person
from tests.domain.feeds.reading import read, titles
from tests.domain.imports.offering import divisions, member, offer, workbook
from tests.everywhere.refusals.speech import everything, is_said_in_chinese, refused_in_chinese
from tests.support.factories.feeds import feed
from tests.support.factories.orgs import FOUNDED
from tests.support.scenarios.district import actor, browser_of, gathering
from tests.web.api.programs import program_of

pytestmark = pytest.mark.slow
# Beyond the basic plane, of newer blocks, with the dot of Uyghur names, of more than twenty signs, Latin, Mongolian.
RARE = [
    "𠮷㛃",
    "欧阳𬱖",
    "𪚥𫠠𬺈",
    "阿卜杜热合曼·阿卜杜克里木·买买提艾力",
    "尼玛·次仁多吉·旺堆·扎西平措·格桑罗布",
    "Nguyễn Văn Ánh",
    "ᠮᠣᠩᠭᠣᠯ",
    "👩‍🌾师傅",  # the joiner stays: emoji and some scripts need it
    "گۈلمىرە ئەخمەت",
    "བསྟན་འཛིན་",
]
EMOJI = ["👨‍👩‍👧‍👦 一家", "🇨🇳 支部", "👍🏽"]
MISLEADING = ["李\u202e明", "王\u2066伟\u2069", "赵\x07甲", "\u202d钱乙"]
UNSEEN = {"李\u200b明": "李明", "\ufeff王伟": "王伟", "赵\u2060甲\u200e": "赵甲"}


def entered(town, name: str) -> Person:
    return register_person(entry=PersonEntry(name, town.first), by=actor(town.district_officer))


def test_a_rare_name_reads_the_same_on_page_paper_sheet_and_by_the_interface(town):
    people = register_people(entries=[PersonEntry(name, town.first) for name in RARE], by=actor(town.district_officer))
    keys = {name: person.pk for name, person in zip(RARE, people, strict=True)}
    assert dict(Person.objects.filter(pk__in=keys.values()).values_list("name", "pk")) == keys
    client = browser_of(town.secretary)
    page, paper = (client.get(f"/people/{form}").content.decode() for form in ("", "?format=print"))
    sheet = openpyxl.load_workbook(BytesIO(b"".join(client.get("/people/?format=xlsx").streaming_content))).active
    cells = {cell for row in sheet.iter_rows(values_only=True) for cell in row}
    told = program_of(town.secretary, Permission.PEOPLE_VIEW, Permission.ORGS_VIEW).get("people").json()
    for name in RARE:
        assert name in page and name in paper
        assert name in cells
        assert name in [each["name"] for each in told["items"]]
        assert f"/people/{keys[name]}/" in client.get("/people/", {"q": name}).text


def test_titles_of_gatherings_and_their_calendars_keep_them_too(town):
    written = {f"慰问{'、'.join(names)}" for names in (RARE[:4], RARE[4:], EMOJI)}
    for title in sorted(written):
        gathering(town, title=title)
    mine = feed(town.secretary.person)
    told = titles(mine)
    text = read(mine).to_ical()
    assert written <= set(told)
    assert all(len(line) <= 75 for line in text.split(b"\r\n"))


def test_a_name_that_reads_otherwise_than_it_is_enters_by_no_door(town):
    by = actor(town.district_officer)
    move = {"on": date(2018, 5, 16), "because": "更名", "by": by}
    new = OrganizationEntry("NEW", "新支部", "", Kind.BRANCH, Category.COMMUNITY, FOUNDED, town.community)
    doors = (
        lambda name: entered(town, name),
        lambda name: update_person(person=town.member.person, changes={"name": name}, because="更正", by=by),
        lambda name: create_organization(entry=replace(new, name=name), by=by),
        lambda name: rename_organization(organization=town.first, name=name, short_name="一支部", **move),
        lambda name: rename_organization(organization=town.first, name="第一支部", short_name=name, **move),
    )
    for door, name in zip(doors, cycle(MISLEADING)):
        with refused_in_chinese("characters.unseen", saying="U+"):
            door(name)


def test_a_roster_with_such_a_name_is_told_by_row_and_column(town):
    names = [name for name in MISLEADING if "\x07" not in name]  # No workbook holds that one.
    told = offer(workbook(*(member(serial, name=name) for serial, name in enumerate(names, 1)))).run.refused
    assert [(fault["row"], fault["column"]) for fault in told] == [(2, "姓名"), (3, "姓名"), (4, "姓名")]
    assert "U+202E" in told[0]["message"]
    is_said_in_chinese(told[0]["message"])
    rows = offer(divisions(f"410103701,{names[0]},410103,street"), "divisions").run.refused
    assert [fault["row"] for fault in rows] == [2]


@pytest.mark.parametrize(("typed", "kept"), UNSEEN.items())
def test_signs_of_no_width_fall_out_of_a_roster(typed, kept):
    assert CellParser(date(2018, 5, 18)).name(typed) == kept


def test_the_forms_refuse_it_in_a_sentence_and_keep_nothing(town):
    client = browser_of(town.secretary)
    before = everything()
    for sign in ("\u202e", "\u2066", "\x1b"):
        sent = {"title": f"学习{sign}会", "institutions": "L05", "held_on": "2018-05-16"}
        said = client.post("/records/new/?organization=HJ1", sent, headers={"Accept": "application/json"})
        assert said.status_code == 422
        assert f"U+{ord(sign):04X}" in said.json()["refused"]
    assert everything() == before


def test_a_formula_as_a_name_is_a_text_in_every_workbook(town):
    for name in ('=HYPERLINK("http://x","点")', "@SUM(A1)", "+1", "-2+3"):
        entered(town, name)
        gathering(town, title=name)
    client = browser_of(town.secretary)
    for address in ("/people/?", "/ledger/?view=records&", "/ledger/?"):
        body = io.BytesIO(b"".join(client.get(f"{address}format=xlsx").streaming_content))
        cells = [cell for row in openpyxl.load_workbook(body).active.iter_rows() for cell in row]
        assert not [cell.value for cell in cells if cell.data_type == "f"]
        assert not [
            cell.value for cell in cells if str(cell.value).startswith(("=", "+", "@")) and not cell.quotePrefix
        ]
