"""Copied texts are found; what a circular made everybody write is not."""

from taizhang.kernel.text.similarity import Copy, Text, find_copies

OWN = "三楼活动室漏雨，党员老周带着两名青年把书搬到二楼，并请物业在周五以前补好屋顶，费用由楼院公共收益支付。"
OTHER = "王桂兰同志提出加装扶手，会上九人同意，由支部书记联系街道城建办，六月底以前答复并在公开栏张贴结果。"
CIRCULAR = "学习贯彻党的十九大精神，切实把思想和行动统一到上级部署上来，扎实推进各项工作落到实处见到成效。"


def found(*texts: tuple[str, str], least: int = 20, percent: int = 80, common: int = 3) -> list[Copy]:
    return list(find_copies([Text(*each) for each in texts], least=least, percent=percent, common=common))


def test_a_copy_is_found_whatever_its_punctuation_and_names_the_first():
    copy = OWN.replace("，", " , ").replace("老周", "老李")
    assert found(("a", OWN), ("b", OTHER), ("c", copy), ("d", OWN)) == [Copy(2, 0, 80), Copy(3, 0, 100)]


def test_whoever_writes_the_same_twice_copies_nobody():
    assert found(("a", OWN), ("a", OWN)) == []
    assert found(("a", OWN), ("b", OWN), ("a", OWN)) == [Copy(1, 0, 100)]


def test_what_many_write_alike_comes_from_a_circular_and_counts_nowhere():
    many = [(name, CIRCULAR) for name in "abcd"]
    assert found(*many) == []
    assert found(*many, common=4) != []
    assert found(*((name, CIRCULAR + own) for name, own in zip("abcd", (OWN, OTHER, OWN, ""), strict=True))) == [
        Copy(2, 0, 100)
    ]


def test_a_short_text_within_a_long_one_is_no_copy_of_it_and_short_ones_say_nothing():
    assert found(("a", OWN + OTHER), ("b", OWN)) == []
    assert found(("a", "会议按时结束。"), ("b", "会议按时结束。")) == []
