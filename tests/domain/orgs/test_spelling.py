"""The order in which a reader looks for an organisation, and the spelling of names in pinyin."""

import pytest

from taizhang.domain.orgs.spelling import romanize_person, sort_key


@pytest.mark.parametrize(
    "names",
    [
        ["汇金一支部", "汇金二支部", "汇金九支部", "汇金十支部", "汇金十二支部", "汇金二十支部", "汇金二十一支部"],
        ["第一党支部", "第二党支部", "第三党支部"],
        ["第2支部", "第10支部"],
        ["3号院支部", "12号院支部"],
        ["八一支部", "二七支部", "京广支部"],  # places, by their syllables
    ],
)
def test_numbers_stand_in_their_order_and_places_by_their_syllables(names):
    assert sorted(names, key=lambda name: sort_key(name, surname=False)) == names


def test_people_are_read_syllable_by_syllable():
    assert sorted(["陈一", "陈二"], key=sort_key) == ["陈二", "陈一"]


@pytest.mark.parametrize(
    ("name", "pinyin"),
    [("李佳艳", "Li Jiayan"), ("曾西安", "Zeng Xi'an"), ("吕真", "Lü Zhen"), ("尉迟明", "Yuchi Ming")],
)
def test_a_name_is_written_in_words_of_pinyin(name, pinyin):
    assert romanize_person(name) == pinyin
