"""Every form that edits is saved untouched, and by two editors; a route with neither a scene nor a reason fails."""

import inspect
from collections import Counter
from functools import cache

import pytest
from django.apps import apps
from django.db import connection

from tests.site_routes import addresses
from tests.web.district import browser_of
from tests.web.editing.reasons import REASONS
from tests.web.editing.scenes import REASON, SCENES, Scene, build_scene
from tests.web.editing.tabs import Tab

pytestmark = pytest.mark.slow
SAVED = (302, 303)
BOOKKEEPING = ("audit_", "django_", "burden_effort")  # the beginnings of tables that only note a request
# Where saving an untouched form writes all the same: the table, and why.
WRITTEN_UNTOUCHED = {
    "committees:changing": ("committees_meetingsheet", "The scene's meeting gets its empty sheet."),
    "notices:contact": ("notices_contact", "The defaults are stored for the first time."),
    "elections:roll": ("elections_election", "Saving calls the roll, with nobody absent."),
    "findings:undertaking": ("inspections_rectification", "It names who saved the plan last."),
    "reports:wording": ("reports_report", "The numbers are counted again; test_typed_text.py compares the text."),
    "schemes:draft": ("assessments_schemedraft", "The form proposes the first day on which it can apply."),
    "records:draft": ("records_draft", "The route saves a draft."),
    "form_answer_draft": ("burden_answer", "The route saves a draft."),
}


def test_every_route_that_takes_a_form_has_a_scene_or_a_reason():
    pages = (one for one in addresses() if one.gate and not one.pattern.startswith("api/"))  # the API has versions
    routes = {one.name for one in pages if "POST" in one.gate.methods}
    listed = Counter([*SCENES, *(name for names in REASONS.values() for name in names.split())])
    assert not routes - listed.keys(), "merge it (taizhang/web/ui/editing.py) and add a scene, or name the reason"
    assert [name for name, times in listed.items() if times > 1 or name not in routes] == []


def test_a_form_that_creates_something_is_not_merged():
    """Sent twice, it would be compared with the empty form, and lose what was typed."""
    [creating] = [names.split() for reason, names in REASONS.items() if reason.startswith("creates something")]
    views = {one.name: inspect.unwrap(one.view) for one in addresses() if one.name in creating}
    assert [name for name, view in views.items() if "@edits" in inspect.getsource(view)] == []


@pytest.mark.parametrize("route", SCENES)
def test_nothing_is_undone_unseen(route, town):
    scene = build_scene(route, town)
    play = Play(route, scene)
    play.save_untouched()
    if scene.merges:
        play.tick_one_each()
        return
    late = play.open()
    saved = play.change_one_field_each()
    play.change_the_same_field(late, saved)


@cache
def build_query() -> str:
    """Select every stored row. Rows may be written again, so their identifiers and times are left out."""
    selects = []
    for model in apps.get_models():
        table = model._meta.db_table
        fields = model._meta.concrete_fields
        times = ",".join(field.column for field in fields if field.column.endswith("_at") or field.column == "id")
        if model._meta.managed and not table.startswith(BOOKKEEPING):
            selects.append(f"SELECT '{table}', (to_jsonb(stored) - '{{{times}}}'::text[])::text FROM {table} stored")
    return " UNION ALL ".join(selects)


def read_rows(but: str) -> Counter:
    with connection.cursor() as cursor:
        return Counter(row for row in cursor.execute(build_query()).fetchall() if row[0] != but)


class Play:
    def __init__(self, route: str, scene: Scene) -> None:
        self.route = route
        self.scene = scene
        self.client = browser_of(scene.account)

    def open(self) -> Tab:
        return Tab(self.client, self.scene.page, self.scene.name).type(self.scene.always)

    def save(self, tab: Tab, changes: dict) -> int:
        response = tab.save(changes, to=self.scene.to)
        assert response.resolver_match.view_name == self.route
        return response.status_code

    def save_untouched(self) -> None:
        tab = Tab(self.client, self.scene.page, self.scene.name)
        table, _reason = WRITTEN_UNTOUCHED.get(self.route, ("", ""))
        before = read_rows(but=table)
        assert self.save(tab, REASON if self.scene.always == REASON else {}) in (*SAVED, 422)
        after = read_rows(but=table)
        assert (after - before, before - after) == (Counter(), Counter())

    def tick_one_each(self) -> None:
        name = self.scene.name
        tabs = (self.open(), self.open())
        for tab, value in zip(tabs, self.scene.values, strict=True):
            assert self.save(tab, {name: [*tab.values.get(name, ()), value]}) in SAVED
        assert set(self.scene.values) <= set(self.open().values[name])

    def change_one_field_each(self) -> dict:
        first = self.open()
        theirs = {self.scene.name: self.scene.values[0]}
        changes = [(first, theirs), *([(self.open(), self.scene.other)] if self.scene.other else [])]
        for tab, change in changes:
            assert self.save(tab, change) in SAVED, tab.page.xpath("//*[@role='alert']//text()")
        return theirs | self.scene.other

    def change_the_same_field(self, late: Tab, saved: dict) -> None:
        """Change a field on a page that was opened before the others were saved."""
        name = self.scene.name
        mine = self.scene.values[-1]
        assert self.save(late, {name: mine}) == 422
        assert (len(late.conflicts), late[name]) == (1, mine)
        self.assert_shown(saved)
        assert self.save(late, {}) in SAVED
        self.assert_shown(saved | {name: mine})

    def assert_shown(self, expected: dict) -> None:
        tab = self.open()
        assert {name: tab[name] for name in expected} == expected
