"""A gathering may have a theme of the pack, and a number of people served."""

from datetime import date
from io import BytesIO

import openpyxl
import pytest

from taizhang.domain.records.models import Activity
from taizhang.domain.records.queries import calculate_digests
from taizhang.domain.reports.figures import SOURCES
from tests.support.scenarios.district import gathering
from tests.web.api.programs import new, program_of
from tests.web.records.helpers import NEW, typed

pytestmark = pytest.mark.slow
DAY = date(2018, 5, 18)


def test_it_is_entered_shown_filtered_exported_and_counted(signed_in, cast):
    secretary = signed_in("secretary")
    sent = typed(theme="erqi", served="120")
    plain = gathering(cast, title="支委碰头")
    gathering(cast, title="清扫楼院", theme="service")
    assert secretary.post(NEW, sent).status_code == 303
    page = secretary.get(f"/records/{sent['id']}/").content.decode()
    assert "二七革命精神" in page and "120" in page
    assert "None" not in secretary.get(f"/records/{plain.pk}/revision/", follow=True).content.decode()
    for query, theme, served in (("red=on", "二七革命精神", 120), ("theme=service", "志愿服务和结对帮扶", None)):
        book = openpyxl.load_workbook(BytesIO(secretary.get(f"/ledger/?view=records&{query}&format=xlsx").getvalue()))
        assert [row[-3:-1] for row in book.active.values] == [("活动主题", "服务群众人次"), (theme, served)]
    assert (
        SOURCES["activities.red_theme"].value(DAY, "/"),
        SOURCES["activities.red_theme"].value(date(2018, 3, 31), "/"),
    ) == (1, 0)


def test_an_unknown_theme_or_an_impossible_number_is_refused_and_nothing_is_lost(signed_in, cast):
    secretary = signed_in("secretary")
    for wrong, sentence in (
        ({"theme": "blue"}, "没有主题“blue”"),
        ({"served": "很多"}, "请用数字填写人数"),
        ({"served": "99999999999"}, "不是0到"),
    ):
        page = secretary.post(NEW, typed(**wrong)).content.decode()
        assert sentence in page and "研究楼道灯" in page
    assert not Activity.objects.exists()


def test_a_program_sends_and_reads_both_and_the_digest_covers_them(cast):
    program = program_of(cast.reloaded("recorder"))
    key = new()
    body = {"id": key, "organization": "HJ1", "institutions": ["L05"], "title": "参观", "held_on": "2018-05-16"}
    assert program.post("activities", {**body, "theme": "red", "served": 0}).status_code == 201
    gathering(cast)
    assert [(item["theme"], item["served"]) for item in program.get("activities?red=true").json()["items"]] == [
        ("red", 0)
    ]
    record = Activity.objects.get(pk=key)
    before = calculate_digests([record.pk])
    Activity.objects.filter(pk=key).update(served=500)
    assert calculate_digests([record.pk]) != before
