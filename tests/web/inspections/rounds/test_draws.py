"""An office publishes a frame, enters the value that everybody saw, and anybody can draw again."""

import json
import re
import subprocess
import sys
from datetime import date, timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from taizhang.domain.inspections.draws.actions import DrawEntry, publish_draw, run_draw
from taizhang.domain.inspections.draws.sampling import DrawRequest
from taizhang.domain.inspections.models import Draw, Round, Visit
from taizhang.kernel.drawing import digest
from taizhang.kernel.ids import uuid7
from tests.support.factories.inspections import conclusion, plan, round
from tests.support.factories.orgs import SEED
from tests.support.scenarios.district import browser_of

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
ONE = DrawRequest({"A": 1}, each=0)


def at(name: str, *keys) -> str:
    return reverse(f"rounds:{name}", args=keys)


def said(response) -> str:
    return response.content.decode()


def drawn(town, kind: str) -> Draw:
    """A draw of the district, by a lottery number."""
    june = round(plan(town.district), kind, title="六月抽查")
    made = publish_draw(round=june, entry=DrawEntry(ONE, "福彩开奖号码", SEED.at + timedelta(minutes=1)), by=SEED)
    run_draw(draw=made, public="05 11 23", by=SEED.later(SEED.at + timedelta(minutes=2)))
    return made


def typed(**more) -> dict:
    """A draw of one branch by dice."""
    soon = timezone.localtime() + timedelta(hours=1)
    fixed = soon.replace(year=2018, month=5, day=31, hour=23, minute=59)
    values = {"id": uuid7(), "level": "S", "each": "0", "A": "1", "how": "dice", "public_from": fixed.isoformat()[:16]}
    return {**values, "first_witness": "钱一", "second_witness": "孙二", **more}


def test_an_office_opens_a_round_and_publishes_from_whom_it_draws(town):
    browser = browser_of(town.district_officer)
    ours = plan(town.district)
    form = {"id": uuid7(), "kind": "random", "title": "六月抽查", "first_on": "2018-06-01", "last_on": "2018-06-29"}
    assert browser.post(at("opening", ours.pk), form).status_code == 303
    june = Round.objects.get()
    page = said(browser.get(at("round", june.pk)))
    assert at("committing", june.pk) in page
    for name in ("round", "committing"):
        assert browser.get(at(name, uuid7())).status_code == 404
    assert "可抽" in said(browser.get(at("committing", june.pk)))
    answer = browser.post(at("committing", june.pk), typed())
    assert answer.status_code == 303
    made = Draw.objects.get()
    assert made.witnesses == ["钱一", "孙二"]
    page = said(browser.get(answer.url))
    assert made.frame_hash in page and made.secret_hash in page and made.secret not in page


def test_what_would_prove_nothing_is_refused_with_a_sentence_and_what_was_typed_stays(town):
    june = round(plan(town.district), "random")
    for wrong, sentence in (
        ({"second_witness": "钱一"}, "两名见证人"),
        ({"second_witness": ""}, "见证人"),
        ({"how": "other", "source": ""}, "抽取依据"),
        ({"public_from": "2018-05-30T09:00"}, "在公布名册之前就已为人所知"),
        ({"A": "0"}, "抽取数量为零"),
        ({"A": "900"}, "最多可抽"),
    ):
        answer = browser_of(town.district_officer).post(at("committing", june.pk), typed(**wrong))
        assert answer.status_code == 422, wrong
        assert sentence in said(answer), wrong
        assert "钱一" in said(answer), wrong
        assert not Draw.objects.exists(), wrong


def test_anybody_draws_again_from_the_two_files_of_the_page_without_signing_in(town, tmp_path):
    made = drawn(town, "random")
    anybody = Client()
    page = said(anybody.get(at("draw", made.pk)))
    for address in (at("frame", made.pk), at("proof", made.pk), reverse("inspections:script")):
        assert address in page
    frame = anybody.get(at("frame", made.pk)).content.decode()
    assert digest(frame) == made.frame_hash
    file = tmp_path / "draw.json"
    script = tmp_path / "verify_draw.py"
    file.write_bytes(anybody.get(at("proof", made.pk)).content)
    script.write_bytes(anybody.get(reverse("inspections:script")).content)
    lines = subprocess.run([sys.executable, "-I", script, file], capture_output=True, text=True, check=True).stdout
    visited = Visit.objects.get().organization
    assert lines.splitlines()[0].split("\t")[1] == visited.code
    assert visited.placements.get().name in page


def test_the_list_of_visits_without_notice_is_opened_after_the_last_one(town):
    made = drawn(town, "unannounced")
    anybody = Client()
    visit = Visit.objects.get()
    name = visit.organization.placements.get().name
    drawn_part = said(anybody.get(at("draw", made.pk)))
    assert "名单密封" in drawn_part and name not in drawn_part
    assert made.drawn.list_hash in drawn_part
    refused = anybody.get(at("proof", made.pk))
    assert refused.status_code == 422 and "密封" in said(refused)
    assert made.secret not in drawn_part + said(refused)
    conclusion(visit)
    assert name in said(anybody.get(at("draw", made.pk)))
    assert json.loads(anybody.get(at("proof", made.pk)).content)["secret"] == made.secret


def test_the_value_is_entered_by_who_plans_for_the_office_and_by_nobody_else(town):
    june = round(plan(town.district), "random")
    made = publish_draw(round=june, entry=DrawEntry(ONE, "骰子", SEED.at + timedelta(minutes=1)), by=SEED)
    round(plan(town.street), "random")
    assert browser_of(town.street_officer).post(at("casting", made.pk), {"public": "1"}).status_code == 404
    assert browser_of(town.secretary).post(at("casting", made.pk), {"public": "1"}).status_code == 403
    assert Client().post(at("casting", made.pk), {"public": "1"}).status_code in (302, 303, 403)
    browser = browser_of(town.district_officer)
    assert at("casting", made.pk) in said(browser.get(at("draw", made.pk)))
    assert browser.post(at("casting", made.pk), {"public": "4 2 6"}).status_code == 303
    assert Visit.objects.count() == 1


def test_who_stays_out_by_hand_is_named_with_the_reason_and_can_come_back(town):
    june = round(plan(town.district), "random")
    browser = browser_of(town.district_officer)
    form = {"organization": town.first.code, "because": "正在换届"}
    assert browser.post(at("omissions", june.pk), form).status_code == 303
    assert "正在换届" in said(browser.get(at("omissions", june.pk)))
    assert "正在换届" in said(browser.get(at("committing", june.pk)))
    made = publish_draw(round=june, entry=DrawEntry(ONE, "骰子", SEED.at + timedelta(minutes=1)), by=SEED)
    assert "正在换届" in said(Client().get(at("draw", made.pk)))
    browser.post(at("removal", june.pk, uuid7()))
    assert june.omissions.exists()
    removal = at("removal", june.pk, june.omissions.get().pk)
    for _twice in range(2):
        assert browser.post(removal).status_code == 303
    assert not june.omissions.exists()


def test_every_draw_of_a_round_stays_in_the_list_for_everybody(town):
    made = drawn(town, "random")
    again = DrawEntry(ONE, "骰子", SEED.at + timedelta(hours=1), "第一次见证人没有到场")
    second = publish_draw(round=made.round, entry=again, by=SEED.later(SEED.at + timedelta(minutes=5)))
    page = said(Client().get(at("draws")))
    assert re.findall(r"第(\d)次抽取", page) == ["2", "1"]
    assert at("draw", made.pk) in page and at("draw", second.pk) in page
    assert "见证人没有到场" in said(Client().get(at("draw", second.pk)))

    # The page of another round shows neither these draws nor their visit.
    page = said(browser_of(town.district_officer).get(at("round", round(made.round.plan, "random").pk)))
    assert at("draw", made.pk) not in page and str(Visit.objects.get().pk) not in page


def test_a_round_is_changed_found_and_taken_back(town):
    june = round(plan(town.district), "random", title="六月抽查")
    browser = browser_of(town.district_officer)
    form = {"id": june.pk, "kind": "random", "title": "七月抽查", "first_on": "2018-07-02", "last_on": "2018-07-27"}
    assert browser.post(at("changing", june.pk), form).status_code == 303
    assert "七月抽查" in said(browser.get(at("rounds") + "?q=七月"))
    assert "七月抽查" not in said(browser.get(at("rounds") + "?q=八月")).split('id="list"')[1]
    assert "七月抽查" not in said(browser.get(at("rounds") + "?stage=over")).split('id="list"')[1]
    assert browser.post(at("withdrawal", june.pk)).status_code == 303
    assert not Round.objects.exists()


def test_a_visit_is_planned_within_a_regular_round(town):
    june = round(plan(town.district), "regular")
    browser = browser_of(town.district_officer)
    form = {"id": uuid7(), "round": june.pk, "organization": town.first.code, "visits_on": date(2018, 6, 12)}
    address = reverse("inspections:arranging", args=[june.plan_id])
    by_lot = round(june.plan, "random")
    over = round(june.plan)
    Round.objects.filter(pk=over.pk).update(first_on=date(2018, 5, 2), last_on=date(2018, 5, 30))
    page = said(browser.get(address))
    assert [each for each in (june, by_lot, over) if str(each.pk) in page] == [june]
    assert browser.post(address, {**form, "visitors": "二人", "purpose": "查看"}).status_code == 303
    assert june.visits.count() == 1
