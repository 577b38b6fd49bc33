"""Search: by characters, pinyin and initials, within what the seeker may see."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps

from taizhang.domain.access.policy import scope
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.fields import set_phone
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.domain.orgs.names import placement
from taizhang.domain.orgs.search import is_private_query, search_organizations, search_people
from taizhang.domain.orgs.secrets import reveal
from taizhang.domain.orgs.spelling import search_text, sort_key
from tests.domain.orgs.helpers import find_members
from tests.support.factories import orgs
from tests.support.factories.orgs import DAY

pytestmark = pytest.mark.slow


def search(words: str, *, paths: list, on: date, **options) -> list:
    organizations = search_organizations(words, paths=paths, on=on, **options)
    return [*organizations, *search_people(words, members=find_members(*paths, on=on), **options)]


def names(words: str, paths=("/",), on=DAY) -> set[str]:
    return {hit.name for hit in search(words, paths=paths, on=on)}


def test_a_community_is_found_by_characters_pinyin_and_initials(cast):
    for words in ["汇金社区", "hjsq", "HJSQ", "huijinshequ", "ｈｊｓｑ", " hjsq ", "金社"]:
        assert "中共二七区汇金社区委员会" in names(words), words


def test_a_person_is_found_with_the_branch(cast):
    for words in ["周建华", "zjh", "zhoujianhua", "ZhouJian"]:
        hits = [hit for hit in search(words, paths=["/"], on=DAY) if hit.kind == "person"]
        assert [(hit.name, hit.where, hit.code) for hit in hits] == [("周建华", "汇金社区第一支部", "HJ1")], words


def test_a_surname_with_its_own_reading_is_found_by_that_reading(cast):
    assert "单国强" in names("shanguoqiang")
    assert "单国强" not in names("danguoqiang")

    orgs.person(cast.first, name="覃测")
    assert names("qince") == names("tance") == {"覃测"}


def test_every_word_must_be_found(cast):
    assert names("汇金 第二") == {"汇金社区第二支部"}
    assert names("汇金 天文") == set()


def test_an_organisation_is_found_by_its_code(cast):
    assert "汇金社区第一支部" in names("hj1")


def test_nothing_and_wild_cards_find_nothing(cast):
    for words in ["", "   ", "%", "_", "' OR 1=1"]:
        assert names(words) == set(), words


def test_a_search_finds_only_what_stands_below_its_paths(cast):
    assert names("支部", [placement(cast.unit, DAY).path]) == {"区教育局机关支部"}
    assert names("支部", []) == set()

    paths = scope(cast.secretary, Permission.PEOPLE_VIEW, on=DAY).paths
    assert [names(words, paths) for words in ("周建华", "陈玉梅", "汇金")] == [{"周建华"}, set(), {"汇金社区第一支部"}]


def test_a_search_is_three_queries_at_most(cast, django_assert_num_queries):
    with django_assert_num_queries(3):
        search("汇金", paths=["/"], on=DAY)


def test_a_search_as_of_a_day_before_the_founding_finds_nothing(cast):
    assert names("汇金", on=orgs.FOUNDED.replace(year=2009)) == set()


def test_at_most_so_many_of_each_kind_are_answered(cast):
    hits = search("党员", paths=["/"], on=DAY, limit=2)
    assert len(hits) == 2


def test_names_sort_by_syllable_and_tone():
    people = ["张三", "曾一", "单雪", "阿伟", "长孙明", "陈一", "程一"]
    assert sorted(people, key=sort_key) == ["阿伟", "陈一", "程一", "单雪", "曾一", "张三", "长孙明"]


def test_organisations_are_read_as_phrases():
    assert search_text("重庆路") == "重庆路 chongqinglu cql"
    assert search_text("Ｔ1栋") == "t1栋 t1dong td"


def test_what_is_called_so_comes_before_what_begins_so_and_what_only_contains_it(cast):
    for name in ("李党员", "党员甲乙", "党员"):
        person(name)
    found = [hit.name for hit in search_people("党员", members=find_members("/"), limit=3)]
    assert found[:2] == ["党员", "党员甲乙"]
    found = [hit.name for hit in search_people("dy", members=find_members("/"), limit=30)]
    assert found.index("党员") < found.index("李党员")


def test_a_person_is_found_by_the_number_its_last_four_or_the_telephone(cast):
    member = Person.objects.get(name="王师傅")
    number = reveal(member.id_number)
    set_phone(member, "13800001234", allow_fictional=True)
    member.save()
    for words in (number, number[-4:], number.lower(), "13800001234"):
        assert "王师傅" in {hit.name for hit in search_people(words, members=find_members("/"))}, words
    assert search_people(number[:-1], members=find_members("/")) == []
    assert search_people(number, members=find_members(placement(cast.unit, DAY).path)) == []


@pytest.mark.parametrize(
    ("words", "private"), [("11010119800101002X", True), ("13800001234", True), ("002X", False), ("周建华", False)]
)
def test_whole_numbers_are_private_words(words, private):
    assert is_private_query(words) is private


def person(name: str) -> Person:
    """A member of the first branch."""
    return orgs.person(Organization.objects.get(code="HJ1"), name=name)


def test_a_transcribed_name_is_found_with_any_dot_without_one_and_in_traditional_characters(cast):
    orgs.person(cast.first, name="古丽米热・艾合买提")
    cases = [
        *("古丽米热·艾合买提", "古丽米热•艾合买提", "古丽米热.艾合买提", "古丽米热 艾合买提", "古丽米热艾合买提"),
        *("古麗米熱", "gulimireaihemaiti", "glmrahmt", "GLMRA"),
    ]
    for words in cases:
        assert names(words) == {"古丽米热·艾合买提"}, words


def test_a_traditional_name_is_shown_as_written_and_found_either_way(cast):
    orgs.person(cast.first, name="劉德測")
    for words in ["刘德测", "劉德測", "liudece", "ldc", "刘 德测"]:
        assert names(words) == {"劉德測"}, words


def test_what_was_stored_before_names_had_a_normal_form_is_derived_anew(cast):
    person = orgs.person(cast.first, name="孙测")
    Person.objects.filter(pk=person.pk).update(name="孙 测", search="孙 测", sort_key="?")
    Placement.objects.filter(organization=cast.first).update(search="old")
    import_module("taizhang.domain.orgs.migrations.0006_names_in_normal_form").normalize(apps, None)
    person.refresh_from_db()
    assert (person.name, person.search, person.sort_key) == ("孙测", "孙测 sunce sc", "sun1 ce4|孙测")
    assert names("hjsqdyzb") == {"汇金社区第一支部"}
