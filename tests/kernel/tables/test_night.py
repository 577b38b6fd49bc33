"""Times of work at night."""

import pytest

from taizhang.kernel.tables.night import read_time_of_night

TIMES = {
    "00:00": ("00:00", "24:00", "24点", "0点", "零点", "0:00", "晚上12点", "午夜十二点", "2400", "00:00:00"),
    "00:30": ("00:30", "凌晨12点半", "零点半", "夜里12:30"),
    "02:00": ("02:00", "０２：００", "0200", "凌晨2点", "凌晨两点", "次日2点", "次日凌晨2点", "晚上2点", "半夜2:00"),
    "12:00": ("12:00", "中午12点", "次日12点"),
    "14:00": ("14:00", "下午2点", "次日下午2点"),
    "23:00": ("23:00", "晚上11点", "夜里11点", "深夜23点"),
}


@pytest.mark.parametrize(("read", "texts"), TIMES.items())
def test_a_time_of_the_night_is_read_as_it_stands(read, texts):
    assert {text: f"{read_time_of_night(text):%H:%M}" for text in texts} == dict.fromkeys(texts, read)


@pytest.mark.parametrize("text", ["2点", "2:00", "24:30", "25:00", "次日", "02", "夜里"])
def test_what_could_be_the_afternoon_or_is_no_time_is_refused(text):
    with pytest.raises(ValueError):
        read_time_of_night(text)
