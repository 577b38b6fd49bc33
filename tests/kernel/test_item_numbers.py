"""A sentence stays as typed, and a numbered item has one number."""

import pytest

from taizhang.kernel.text.item_numbers import join_headings, number_items, read_headings, remove_number


@pytest.mark.parametrize(
    ("text", "levels"),
    [
        ("一、总体情况|工作正常。|二、工作要求|七、八月份集中开展防汛值守。", [1, 0, 1, 0]),
        ("一、情况|二、要求|三、四季度各召开一次。|三、说明", [1, 1, 0, 1]),
        ("一、情况|二、要求|三、四季度各召开一次", [1, 1, 0]),
        ("一、五月份情况|二、三会一课|三、四季度安排|四、说明", [1, 1, 1, 1]),
        ("五、情况|（三）做法|7.党课|（2）补课|二十一、说明", [1, 2, 3, 4, 1]),
        ("1.5万元|2018.5.31|2018.全年|（2018）5号文件|五一、十一期间值班|十一、春节期间值班", [0] * 6),
        ("（一）（二）两项|（一）、（二）两项|（1）至（3）项|1.、2.两项", [0] * 4),
        ("三、 四季度安排|1. 5万元", [1, 3]),
    ],
)
def test_only_a_number_makes_a_heading(text, levels):
    items = read_headings(text.split("|"))
    assert [item.level for item in items] == levels
    assert [item.label + item.text for item in items] == text.split("|")


def test_a_heading_that_looks_like_a_sentence_is_written_so_that_it_stays_one():
    assert join_headings([("一、", "二季度安排"), ("1.", "5万元"), ("2.", "其他")]) == [
        "一、 二季度安排",
        "1. 5万元",
        "2.其他",
    ]
    assert read_headings(["一、二季度安排"], known_headings=[0])[0].text == "二季度安排"


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("场所修缮|七、八月份防汛|1.5万元经费", "1. 场所修缮|2. 七、八月份防汛|3. 1.5万元经费"),
        ("1. 场所修缮|奖补", "1. 场所修缮|2. 奖补"),
        ("1.5万元经费|奖补", "1. 1.5万元经费|2. 奖补"),
        ("一、修缮|2、奖补|(3)党课|④其他", None),
        ("1.5月工作|2.6月计划", None),
        ("1.2018年总结", None),
        ("1.修缮|（1）屋顶|说明|2.奖补", None),
    ],
)
def test_an_item_of_a_list_has_one_number(typed, shown):
    assert number_items(typed.split("|")) == (shown or typed).split("|")


def test_an_item_loses_only_its_own_number():
    assert [remove_number(line) for line in ("（三）补课。", "1. 补课。")] == ["补课。"] * 2
    kept = ["1.补课；2.补会。", "七、八月份值守。", "补课。"]
    assert list(map(remove_number, kept)) == kept
