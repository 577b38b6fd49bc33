"""Every form that edits is saved untouched, and by two editors; a route with neither a scene nor a reason fails."""

import inspect
from collections import Counter

import pytest

from tests.support.scenarios.district import browser_of
from tests.support.site_routes import addresses
from tests.web.editing.reasons import REASONS, SAME_FORM
from tests.web.editing.scenes import AWKWARD, REASON, SCENES, Scene, build_scene
from tests.web.editing.stored_rows import nothing_changes
from tests.web.editing.tabs import Tab

pytestmark = pytest.mark.slow
SAVED = (302, 303)
# These scenes begin with nothing stored, so that they are saved untouched only after something has been entered.
BLANK_AT_FIRST = """
    committees:changing elections:candidates elections:roll experts:findings form_answer_draft notices:contact
    learning:roll organization_group_members records:draft reviewing:writing surveys:count
"""
# These are also saved after their conflict: one ordinary form, and those that are tables or drafts.
SAVED_AFTER_CONFLICT = """
    appraisal:sheet elections:exclusions elections:posts form_answer form_answer_draft inspections:observing
    person_amendment programme:assignments records:draft records:revision registers:grid registers:period_filling
    schemes:draft
"""
# These forms answer that they hold nothing new. Any other refusal of an untouched form is a fault.
NOTHING_NEW = {"inspections:widening": "计划中已有该内容", "registers:row_correction": "内容没有变化"}


def test_every_route_that_takes_a_form_has_a_scene_or_a_reason():
    pages = (one for one in addresses() if one.gate and not one.pattern.startswith("api/"))  # the API has versions
    routes = {one.name for one in pages if "POST" in one.gate.methods}
    listed = Counter([*SCENES, *(name for names in REASONS.values() for name in names.split())])
    assert not routes - listed.keys(), "merge it (taizhang/web/ui/editing.py) and add a scene, or name the reason"
    assert [name for name, times in listed.items() if times > 1 or name not in routes] == []


def test_only_the_forms_of_scenes_are_merged():
    """A form that creates something must not be: sent twice, it would be compared with the empty form."""
    others = {name for reason, names in REASONS.items() if reason != SAME_FORM for name in names.split()}
    scene_views = {one.view for one in addresses() if one.name in SCENES}
    views = {one.name: one.view for one in addresses() if one.name in others and one.view not in scene_views}
    assert [name for name, view in views.items() if "@edits" in inspect.getsource(inspect.unwrap(view))] == []


@pytest.mark.parametrize("route", SCENES)
def test_nothing_is_undone_unseen(route, town):
    scene = build_scene(route, town)
    play = Play(route, scene)
    is_blank = route in BLANK_AT_FIRST.split()
    if not is_blank:
        play.save_untouched()
    if not scene.values:
        return
    if scene.merges:
        play.tick_one_each()
        play.save_untouched()
        return
    late = play.open()
    saved = play.change_one_field_each()
    if is_blank or AWKWARD in saved.values():
        play.save_untouched()
    play.change_the_same_field(late, saved)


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
        with nothing_changes():
            status = self.save(tab, REASON if self.scene.always == REASON else {})
        alerts = "".join(tab.page.xpath("//*[@role='alert']//text()"))
        assert NOTHING_NEW[self.route] in alerts if self.route in NOTHING_NEW else status in SAVED, alerts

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
        if self.route in SAVED_AFTER_CONFLICT.split():
            assert self.save(late, {}) in SAVED
            self.assert_shown(saved | {name: mine})

    def assert_shown(self, expected: dict) -> None:
        tab = self.open()
        assert [tab[name].split() for name in expected] == [text.split() for text in expected.values()]
