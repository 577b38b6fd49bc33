"""Two editors at every form that edits; a route that takes a form and has neither a scene nor a reason fails."""

import inspect
from collections import Counter

import pytest

from tests.site_routes import addresses
from tests.web.district import browser_of
from tests.web.editing.reasons import REASONS
from tests.web.editing.scenes import SCENES, Scene, build_scene
from tests.web.editing.tabs import Tab

pytestmark = pytest.mark.slow
SAVED = (302, 303)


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
    if scene.merges:
        play.tick_one_each()
        return
    late = play.open()
    saved = play.change_one_field_each()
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
