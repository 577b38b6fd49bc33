"""A roster brings the posts that its members hold in their branches, and names those that it cannot give."""

import pytest

from taizhang.domain.access.models import Account
from taizhang.domain.orgs.actions.import_runs import apply_in_transaction
from taizhang.domain.orgs.actions.imports import undo_import
from taizhang.domain.orgs.actions.posts import end_post
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.imports.post_words import read_branch_posts
from taizhang.domain.orgs.imports.storage import pack_files
from taizhang.domain.orgs.models import Post
from tests.domain.orgs.imports.offering import member, numbers, offer, workbook
from tests.support.factories.orgs import SEED

pytestmark = pytest.mark.slow
BRANCH = "区教育局机关支部"


def build_roster(*posts: str, branch: str = BRANCH, **cells):
    return workbook(*(member(100 + place, branch=branch, post=post, **cells) for place, post in enumerate(posts)))


def take(file, kind: str = "people"):
    run = offer(pack_files([("名册.xlsx", file)]) if kind == "district" else file, kind).run
    return apply_in_transaction(run=run, where=WholeTree(), by=SEED, fictional=True)


def list_posts() -> set[tuple[str, str]]:
    return set(Post.objects.on(SEED.on).filter(person__name__startswith="赵小").values_list("person__name", "kind"))


@pytest.mark.parametrize(
    ("text", "posts", "is_whole"),
    [
        ("村党支部书记", ("secretary",), True),
        ("书　记", ("secretary",), True),
        ("副书记兼纪检委员", ("deputy_secretary", "discipline"), True),
        ("组织委员\n宣传委员", ("organization", "publicity"), True),
        ("支委（组织委员）", ("organization",), True),
        ("普通党员", (), True),
        ("支部书记，村委会主任", ("secretary",), False),
        ("党委委员、支部书记", ("secretary",), False),
        *((text, (), False) for text in ("党委书记", "党委委员、组织委员", "团支部书记", "第一书记")),
        *((text, (), False) for text in ("原书记", "书记（已免）", "委员(2012-2015)", "党小组长", "党建专干")),
    ],
)
def test_only_present_posts_in_the_branch_are_read(text, posts, is_whole):
    assert read_branch_posts(text) == (posts, is_whole)


@pytest.mark.parametrize("kind", ["people", "district"])
def test_posts_come_with_the_roster_and_go_when_it_is_undone(cast, kind):
    run = take(build_roster("书记", "组织委员", "委员", "无"), kind)
    assert list_posts() == {("赵小甲", "secretary"), ("赵小乙", "organization"), ("赵小丙", "commissioner")}
    assert Account.objects.get(person__name__startswith="赵小").person.grants.get().role == "secretary"
    assert "党内职务" not in run.because
    undo_import(run=run, by=SEED)
    assert list_posts() == set()


def test_a_later_roster_adds_posts_once_and_from_today(cast):
    take(build_roster("", ""))
    assert numbers(take(build_roster("组织委员", ""))) == (0, 1, 1, 0)
    assert numbers(take(build_roster("支委", ""))) == (0, 0, 2, 0)
    assert cast.unit_branch.posts.get().starts_on == SEED.on


def test_an_old_roster_does_not_bring_back_a_post_that_has_ended(cast):
    take(build_roster("组织委员", starts_on="2018-01-05"))
    end_post(post=cast.unit_branch.posts.get(), on=SEED.on, by=SEED)
    assert "党内职务" in take(build_roster("组织委员", "")).because
    assert list_posts() == set()


@pytest.mark.parametrize(
    ("posts", "cells"),
    [
        (["书记", "书记"], {}),
        (["党委书记"], {}),
        (["书记"], {"branch": "汇金社区第一支部"}),
        (["委员"], {"standing": "预备党员", "confirmed_on": "", "joined_on": "2018-01-05"}),
    ],
)
def test_a_post_that_cannot_be_given_is_named_and_its_member_is_stored(cast, posts, cells):
    run = take(build_roster(*posts, **cells))
    assert (run.added, list_posts()) == (len(posts), set())
    assert "党内职务" in run.because
