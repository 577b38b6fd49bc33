"""A comparison of two texts shows only the places that differ."""

from random import Random

from taizhang.kernel.text.differences import Edit, list_edits

TEXT = "5月，全区955个党支部开展主题党日，完成率为93.5%。建中街街道审核较慢，请于6月10日前办结。\n各单位要高度重视。"


def test_a_short_value_is_replaced_whole():
    assert list_edits("二楼会议室", "三楼会议室") == [Edit("", "二楼会议室", "三楼会议室", "")]


def test_two_changes_of_one_passage_are_two_edits_with_whole_numbers():
    edits = list_edits(TEXT, TEXT.replace("93.5", "94.5").replace("10日", "15日"))
    assert [(edit.removed, edit.added) for edit in edits] == [("93.5", "94.5"), ("10", "15")]
    assert edits[0].after == "…部开展主题党日，完成率为94.5%。建中街街道审核较慢，…"


def test_a_name_in_a_list_is_replaced_whole():
    names = "王小禾（到会）、李小川（到会）、周建华（请假）、王师傅（到会）"
    edits = list_edits(names, names.replace("李小川", "李小山").replace("王师傅", "王建国"))
    assert [edit.added for edit in edits] == ["李小山（到会）、", "王建国（到会）"]


def test_an_added_or_removed_sentence_strikes_out_nothing_else():
    longer = TEXT.replace("。建", "。马寨镇已全部完成。建")
    assert [(edit.removed, edit.added) for edit in list_edits(TEXT, longer)] == [("", "马寨镇已全部完成。")]
    assert [(edit.removed, edit.added) for edit in list_edits(longer, TEXT)] == [("马寨镇已全部完成。", "")]
    assert list_edits("", TEXT) == [Edit("", "", TEXT, "")]


def test_the_edits_account_for_every_character_that_differs():
    random = Random(1)
    for _ in range(300):
        before, after = ("".join(random.choices("甲乙12a.,， \n", k=random.randint(21, 40))) for _ in range(2))
        edits = list_edits(before, after)
        removed = "".join(edit.removed for edit in edits)
        added = "".join(edit.added for edit in edits)
        assert sorted(before + added) == sorted(after + removed)
