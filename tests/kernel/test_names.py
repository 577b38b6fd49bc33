"""One person, one way to write the name, whatever keyboard, register or PDF it comes from."""

import unicodedata

import pytest
from hypothesis import given
from hypothesis import strategies as st

from taizhang.kernel.text.names import normal_name


@pytest.mark.parametrize("dot", ["·", "•", "．", "・", "‧", "∙", "･", ".", "。", "｡", "﹒", "⋅", "˙"])
def test_the_parts_of_a_transcribed_name_stand_around_one_kind_of_dot(dot):
    assert normal_name(f"古丽米热{dot}艾合买提") == "古丽米热·艾合买提"
    assert normal_name(f"古丽米热 {dot}\u3000艾合买提") == "古丽米热·艾合买提"


@pytest.mark.parametrize(
    ("written", "registered"),
    [
        ("谭 伟", "谭伟"),
        ("谭\u3000伟\xa0", "谭伟"),
        ("欧 阳 测", "欧阳测"),
        ("⾼⽂", "高文"),  # Kangxi radicals of a PDF
        ("⻢⻰", "马龙"),  # radicals that NFKC leaves alone
        ("\uf9dc伟", "隆伟"),  # a compatibility ideograph
        ("龚\ue863", "龚䶮"),  # a private-use character of an old register
        ("王\ue81e", "王龴"),
        ("龚\uf000", "龚\uf000"),  # one whose meaning nobody published
        ("葛\U000e0100", "葛"),  # a choice of glyph
        ("劉德華", "劉德華"),  # traditional characters are the person's own
        ("张三〇", "张三〇"),
        ("Ａｎｎａ  Schmidt", "Anna Schmidt"),
        ("J. K. Rowling", "J. K. Rowling"),
        ("约翰·F·肯尼迪", "约翰·F·肯尼迪"),
        ("谭\u200b伟\ufeff", "谭伟"),
        ("• 谭伟", "谭伟"),  # copied out of a list
        ("👩\u200d🌾", "👩\u200d🌾"),
        ("گۈلمىرە ئەخمەت", "گۈلمىرە ئەخمەت"),
        ("བསྟན་འཛིན་", "བསྟན་འཛིན་"),
        ("محمد علي", "محمد علي"),
        ("𫰠𱖎", "𫰠𱖎"),
    ],
)
def test_a_name_is_registered_as_a_reader_sees_it(written, registered):
    assert normal_name(written) == registered


@given(st.text(st.characters(codec="utf-8") | st.sampled_from("·.•。 \u3000⾼⻢\ue863文A\u200d\ufe0f"), max_size=12))
def test_the_normal_form_of_a_normal_form_is_itself(text):
    once = normal_name(text)
    assert normal_name(once) == once
    assert unicodedata.is_normalized("NFKC", once)
