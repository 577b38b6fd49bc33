"""Times of day are read as people write them."""

import pytest

from taizhang.kernel.tables.values import read_time


@pytest.mark.parametrize(
    ("text", "read"),
    [
        *(
            (text, "15:00")
            for text in ("15:00", "15：00", "15点", "15时", "下午3点", "下午 3:00", "下午三点", "3pm", "1500")
        ),
        *((text, "15:30") for text in ("15时30分", "15.30", "下午3点半", "15:30:00", "下午三点三十分", "PM 3:30")),
        *((text, "09:00") for text in ("9:00", "09:00", "上午9点", "9点整")),
        ("中午12点", "12:00"),
        ("晚上7点一刻", "19:15"),
        ("凌晨4点", "04:00"),
    ],
)
def test_a_time_is_read_in_the_ways_people_write_it(text, read):
    assert f"{read_time(text):%H:%M}" == read


NO_TIMES = [
    "",
    "25:00",
    "15",
    "15:75",
    "3点",
    "3:00",
    "下午",
    "会后",
    "晚上12点",
    "晚上1点",
    "12am",
    "00:00",
    "15:00-16:30",
    "153",
]


@pytest.mark.parametrize("text", NO_TIMES)
def test_what_names_no_time_or_could_be_two_is_refused(text):
    with pytest.raises(ValueError):
        read_time(text)
