"""A probationer of the roster is continued with one click, and lists of applicants come back as they were exported."""

import re
from datetime import date

import pytest

from taizhang.domain.orgs.actions.people import PersonEntry
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.actions.arrivals import IncomingLetter, register_arrival
from taizhang.domain.registers.models import Entry
from taizhang.domain.registers.written import give_out
from tests.domain.registers.imports.helpers import CODE, COUNTY, JOINED, list_days
from tests.domain.registers.imports.offering import take_in, workbook
from tests.support.factories.orgs import DAY, SEED, branch, id_number, person
from tests.support.factories.registers import register, step_taken
from tests.support.scenarios.district import browser_of
from tests.web.api.programs import new, problem, program_of
from tests.web.registers.every_job_helpers import User
from tests.web.registers.helpers import at, downloaded

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
BUTTON = 'name="probationer"'


@pytest.fixture
def probationer(town, settings):
    settings.DEMO = True
    register(CODE)
    number = id_number(72, date(1990, 7, 23))
    return person(
        town.first, name="乔安宁", standing="probationary", id_number=number, joined_on=JOINED, starts_on=JOINED
    )


def test_one_click_continues_a_probationer_with_what_the_roster_has(town, probationer):
    browser = browser_of(town.secretary)
    pages = [at("entries", CODE), f"/people/{probationer.pk}/"]
    sent = {"probationer": probationer.pk}
    assert [BUTTON in browser.get(page).text for page in pages] == [True, True]
    assert browser_of(town.other_secretary).post(at("new", CODE), sent).status_code == 404
    opened = {browser.post(at("new", CODE), sent).headers["Location"] for _click in range(2)}
    entry = Entry.objects.get(person=probationer)
    assert opened == {at("entry", entry.pk)}
    assert give_out(entry.values) == {
        "name": "乔安宁",
        "born_on": "1990-07-23",
        "sex": "female",
        "id_number": probationer.id_masked,
    }
    assert list_days("乔安宁") == {"admitted": JOINED}
    assert [BUTTON in browser.get(page).text for page in pages] == [False, False]
    assert step_taken(entry, "placed", date(2017, 6, 1)).confirmed


def test_a_program_continues_only_a_probationer_without_an_entry(town, probationer):
    program = program_of(town.street_officer)
    address = f"registers/{CODE}/probationers"
    body = {"id": new(), "person": probationer.pk}
    answers = [program.post(address, body) for _attempt in range(2)]
    assert [(answer.status_code, answer.json()["stage"]) for answer in answers] == [
        (201, "probation"),
        (200, "probation"),
    ]
    for key in (probationer.pk, town.member.person_id):
        assert problem(program.post(address, {"id": new(), "person": key}))[1] == "registers.start"


def test_exports_of_an_imported_list_change_nothing(town, probationer):
    take_in(workbook(*COUNTY), town.district, CODE, unlisted="enter")
    browser = browser_of(town.district_officer)
    for address in (at("workbook", CODE), at("entries", CODE) + "?format=xlsx"):
        file = downloaded(browser.get(address))
        browser.post(at("upload", CODE), {"file": file})
        run = ImportRun.objects.latest("pk")
        assert (run.unchanged, run.questions, run.refused) == (6, [], [])


def test_the_preview_names_barred_columns_and_guesses_no_branch(town, probationer):
    twins = [branch(above, name="东村党支部") for above in (town.street, town.unit)]
    browser = browser_of(town.district_officer)
    assert re.search(r'<option value="(\w*)"', browser.get(at("upload", CODE)).text)[1] == ""
    heads = ["姓名", "乡镇（街道）", "所在支部", "宗教信仰", "备注"]
    rows = [heads, ["孟书瑶", "五里堡街道", "东村党支部", "某教", "外出"], ["杜云川", "教育局", "东村党支部"]]
    page = browser.post(at("upload", CODE), {"file": workbook(*rows)}, follow=True).text
    assert "政治审查内容：宗教信仰" in page
    assert [f'value="{title}"' in page for title in heads[3:]] == [False, True]
    take_in(workbook(*rows), None, CODE)
    assert [entry.organization for entry in Entry.objects.of(CODE).order_by("serial")] == twins


def test_an_arrival_offers_the_admission_in_which_the_oath_keeps_its_day_and_branch(town):
    register(CODE)
    typed = PersonEntry(
        name="乔安宁", organization=town.first, standing="probationary", joined_on=JOINED, starts_on=DAY
    )
    letter = IncomingLetter("12", "外县东村党支部")
    arrival = register_arrival(register=register("transfers"), letter=letter, person=typed, by=SEED)
    secretary = User(town.secretary)
    secretary.open(at("entry", arrival.pk)).send(at("new", CODE), {})
    case = Entry.objects.of(CODE).get()
    secretary.open(at("entry", case.pk)).send(at("steps", case.pk), {"on": DAY, "sworn-on": date(2017, 7, 1)}, "placed")
    assert secretary.open(secretary.address).page.text_content().count("转入前在原党组织办理") == 1
    page = browser_of(town.street_officer).get(at("entry", case.pk)).text
    assert "paper-record" in page and "paper-admission_approval" not in page
