"""The order in which a reader looks for an organisation, and the spelling of names in pinyin."""

import pytest

from taizhang.domain.orgs.spelling import romanize_person, romanize_place, sort_key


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
    ("romanize", "name", "pinyin"),
    [
        (romanize_person, "李佳艳", "Li Jiayan"),
        (romanize_person, "曾西安", "Zeng Xi'an"),
        (romanize_person, "吕真", "Lü Zhen"),
        (romanize_person, "尉迟明", "Yuchi Ming"),
        (romanize_place, "淮河社区第一支部", "Huaihe Shequ Diyi Zhibu"),
        (romanize_place, "淮河路街道党工委", "Huaihelu Jiedao Danggongwei"),
        (romanize_place, "二七区", "Erqi Qu"),
    ],
)
def test_a_name_is_written_in_words_of_pinyin(romanize, name, pinyin):
    assert romanize(name) == pinyin
