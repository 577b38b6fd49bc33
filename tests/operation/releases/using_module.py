"""Use the module of 904d05f in a program that has it installed; run by test_extensions.py, with a database's name."""

import sys
from datetime import date
from io import BytesIO

import django
import openpyxl
from django.conf import settings


def use_pages(cast) -> None:
    from tests.web.signed import browser_of

    browser = browser_of(cast.secretary)
    form = f"/honours/new/{cast.first.code}/"
    page = browser.post(form, {"title": "先进党支部"}, follow=True).text
    shown = ("The honour is given.", "先进党支部", "This year: 1", "Honours given")
    assert [text for text in shown if text not in page] == []
    assert "This honour was given before." in browser.post(form, {"title": "先进党支部"}).text
    assert "先进党支部" not in browser_of(cast.other_secretary).get("/honours/").text
    assert "先进党支部" in browser.get("/honours/?format=print").text
    sheet = openpyxl.load_workbook(BytesIO(browser.get("/honours/?format=xlsx&q=先进").getvalue())).active
    assert (sheet["A2"].value, sheet["B2"].value.date()) == ("先进党支部", settings.TODAY)


def use_interface(cast) -> None:
    from tests.web.api.programs import new, program_of

    program = program_of(cast.secretary)
    sent = {"id": new(), "organization": cast.first.code, "title": "五星支部", "phone": "12900000001"}
    assert [program.post("honours", sent).status_code for _time in range(2)] == [201, 200]
    assert program.get("honours?q=五星").json()["items"] == [{"title": "五星支部", "phone": "12900000001"}]
    assert len(program.get("honours?q=").json()["items"]) == 2


def check_effects() -> None:
    from django.apps import apps

    effects = {
        "reviews.Submission": {"subject_kind": "honour"},
        "duties.Fulfilment": {"source_kind": "honour"},
        "points.PointEntry": {"source_kind": "honour", "amount": 3},
        "audit.AuditEntry": {"verb": "honours.give"},
    }
    counts = {model: apps.get_model(model).objects.filter(**values).count() for model, values in effects.items()}
    assert counts == dict.fromkeys(effects, 2), counts


def main(database: str) -> None:
    django.setup()
    from tests.support import databases
    from tests.support.scenarios.district import district

    databases.use(database)
    settings.TODAY = date(2018, 5, 18)
    settings.ALLOWED_HOSTS = ["testserver"]
    cast = district()
    use_pages(cast)
    use_interface(cast)
    check_effects()


if __name__ == "__main__":
    main(sys.argv[1])
