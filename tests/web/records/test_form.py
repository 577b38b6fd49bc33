"""Recording a gathering: who may, what is prefilled, what is never lost."""

import re
from datetime import date
from html import unescape
from uuid import UUID

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from taizhang.domain.duties.models import Duty
from taizhang.domain.orgs.models import Group, Membership
from taizhang.domain.records.models import Activity, Draft
from taizhang.kernel.ids import uuid7
from tests.support.factories import duties
from tests.support.scenarios.district import gathering
from tests.web.records.helpers import NEW, opened, typed

pytestmark = pytest.mark.slow


def test_a_secretary_records_a_gathering(signed_in, cast):
    sent = typed(institutions=["L05", "L04", "L01"], lecturer="周建华")
    response = signed_in("secretary").post(NEW, sent)
    assert (response.status_code, response.url) == (303, f"/records/{sent['id']}/")
    activity = Activity.objects.get(pk=sent["id"])
    assert (activity.institutions, activity.expected, activity.present) == (["L05", "L04", "L01"], 9, 9)
    assert activity.topics == ["学习报告", "研究楼道灯"]
    assert set(activity.claims.values_list("duty__institution", flat=True)) == {"L05", "L04", "L01"}


def test_the_form_asks_for_topics_or_minutes_instead_of_calling_both_optional(signed_in, cast):
    page = opened(signed_in("secretary")).text
    assert re.findall(r"(地点|议题|会议记录)\s*<small>选填", page) == ["地点"]
    assert "议题和会议记录至少填写一项" in page


def test_a_recorder_records_too(signed_in, cast):
    assert signed_in("recorder").post(NEW, typed()).status_code == 303


def test_who_only_reads_or_reviews_may_not_record(signed_in, cast):
    for part in ("street_officer", "district_officer", "leader", "member"):
        assert signed_in(part).get(NEW).status_code == 403
        assert signed_in(part).post(NEW, typed()).status_code == 403
    assert not Activity.objects.exists()


def test_a_secretary_of_another_branch_finds_no_form_here(signed_in, cast):
    assert signed_in("other_secretary").get(NEW).status_code == 404
    assert signed_in("other_secretary").post(NEW, typed()).status_code == 404


def test_a_form_opens_for_the_only_organisation_of_its_recorder(signed_in, cast):
    response = opened(signed_in("secretary"), "/records/new/")
    assert "organization=HJ1" in response.redirect_chain[-1][0]


def test_the_form_is_prefilled(signed_in, cast):
    gathering(cast, "L02", held_on=date(2018, 5, 2), place="党群服务中心")
    page = opened(signed_in("secretary")).content.decode()
    assert 'value="2018-05-16"' in page  # the fixed activity day of this month
    assert 'value="党群服务中心"' in page
    assert re.search(rf'<option value="{cast.secretary.person_id}" selected>', page)


def test_from_a_duty_its_institution_is_chosen_and_its_name_suggested(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    page = opened(signed_in("secretary"), f"{NEW}&duty={duty.pk}").content.decode()
    assert re.search(r'value="L05"[^>]* checked', page)
    assert 'value="主题党日"' in page


def test_an_overdue_duty_is_made_up_for_by_the_recorders_word(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M04")
    question = opened(signed_in("secretary"), f"{NEW}&duty={duty.pk}").text
    assert "当时是否已经开展" in question
    (making_up,) = re.findall(r'href="[^"?]*(\?[^"]*held_on=[^"]*)"', question)
    page = opened(signed_in("secretary"), f"/records/new/{unescape(making_up)}")
    assert page.status_code == 200
    assert 'value="2018-05-18"' in page.content.decode()
    assert f'name="duties" value="{duty.pk}"' in page.content.decode()
    sent = typed(institutions=["L02"], held_on="2018-05-18", duties=[str(duty.pk)])
    signed_in("secretary").post(NEW, sent)
    assert Activity.objects.get().claims.get().duty_id == duty.pk


def test_a_late_entry_opens_with_the_day_on_which_it_was_held(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M04")
    client = signed_in("secretary")
    address = f"{NEW}&duty={duty.pk}&held_on="
    page = opened(client, f"{address}2018-04-01").text
    assert 'name="held_on" value="2018-04-01"' in page
    assert f'name="duties" value="{duty.pk}"' in page
    for day in ("2018-03-31", "2018-05-19", "2018-04-31", ""):
        assert "请选择2018年4月内的日期" in opened(client, address + day).text


def test_what_may_be_the_same_gathering_is_suggested(signed_in, cast):
    duty = Duty.objects.get(organization=cast.first, institution="L05", occurrence="2018-M05")
    page = opened(signed_in("secretary"), f"{NEW}&duty={duty.pk}").content.decode()
    assert re.search(r'tz-kind-fits" data-code="L04"', page)
    assert not re.search(r'tz-kind-fits" data-code="L02"', page)


def test_every_error_stands_beside_what_was_typed(signed_in, cast):
    sent = typed(institutions=[], held_on="2018-05-31", minutes="先学习，再讨论。", starts_at="25:00")
    response = signed_in("secretary").post(NEW, sent)
    page = response.content.decode()
    assert response.status_code == 422
    assert "先学习，再讨论。" in page
    assert 'value="25:00"' in page
    assert "19:30" in page
    assert not Activity.objects.exists()


def test_a_gathering_to_come_is_refused_beside_its_day(signed_in, cast):
    page = signed_in("secretary").post(NEW, typed(held_on="2018-05-31")).content.decode()
    assert "2018年5月31日" in page.split('id="id_held_on-wrong"')[1][:400]


def test_sending_twice_is_harmless(signed_in, cast):
    client = signed_in("secretary")
    sent = typed()
    assert client.post(NEW, sent).url == client.post(NEW, sent).url
    changed = client.post(NEW, {**sent, "title": "又一次"})
    assert (changed.status_code, "本次填写的内容未保存" in changed.text, "又一次" in changed.text) == (422, True, True)
    assert Activity.objects.get().title == "学习党的十九大精神"


def test_a_record_of_another_organisation_cannot_be_overwritten(signed_in, cast):
    from taizhang.domain.records.actions.records import withdraw_record
    from tests.support.scenarios.district import actor

    theirs = gathering(cast, of=cast.second, by=cast.other_secretary)
    withdraw_record(activity=theirs, by=actor(cast.other_secretary))
    response = signed_in("secretary").post(NEW, typed(theirs.pk))
    assert response.status_code == 404
    assert Activity.objects.get(pk=theirs.pk).organization_id == cast.second.pk


def test_who_was_not_there_is_kept_with_the_reason(signed_in, cast):
    away = Membership.objects.filter(organization=cast.first).exclude(person=cast.secretary.person)[:2]
    one, other = (each.person_id for each in away)
    roll = {"absent": [one, other], f"presence-{one}": "leave", f"reason-{one}": "出差", f"presence-{other}": "absent"}
    sent = typed(**roll)
    signed_in("secretary").post(NEW, sent)
    lines = Activity.objects.get(pk=sent["id"]).attendances.exclude(presence="present")
    assert {(each.person_id, each.presence, each.reason) for each in lines} == {
        (one, "leave", "出差"),
        (other, "absent", ""),
    }


def test_a_reason_is_tapped_or_told_in_own_words(signed_in, cast):
    away = Membership.objects.filter(organization=cast.first).exclude(person=cast.secretary.person)[:3]
    ill, owed, silent = (each.person_id for each in away)
    roll = {"absent": [ill, owed, silent], f"why-{ill}": "1", f"why-{owed}": "2", f"reason-{owed}": "照顾孙女"}
    sent = typed(**roll, **{f"why-{silent}": "9"})
    client = signed_in("secretary")
    client.post(NEW, sent)
    lines = Activity.objects.get(pk=sent["id"]).attendances.exclude(presence="present")
    assert {(each.person_id, each.presence, each.reason) for each in lines} == {
        (ill, "leave", "病假"),
        (owed, "leave", "照顾孙女"),
        (silent, "absent", ""),
    }
    page = client.get(f"/records/{sent['id']}/revision/").content.decode()
    assert f'name="why-{ill}" value="1" checked' in page
    assert f'name="why-{silent}" value="9" checked' in page
    assert f'name="reason-{owed}" value="照顾孙女"' in page


def test_what_is_recorded_all_the_time_stands_first_in_its_place_done_or_not(signed_in, cast):
    client = signed_in("secretary")
    places = re.findall(r'data-code="(L\d+)"', opened(client).content.decode())
    assert places[:6] == ["L05", "L04", "L02", "L03", "L01", "L14"]
    gathering(cast, "L05", "L04")
    page = opened(client).content.decode()
    assert re.findall(r'data-code="(L\d+)"', page) == places
    assert "本月已提交" in page.split('data-code="L05"')[1][:600]
    assert "本季度已提交" in page.split('data-code="L04"')[1][:600]
    assert "宽限" not in page.split('id="roll"')[0].replace("宽限期内", "")


def test_many_names_are_parted_by_group_and_sought_by_pinyin(signed_in, cast):
    members = list(Membership.objects.filter(organization=cast.first).order_by("id"))
    since = {"organization": cast.first, "starts_on": date(2010, 1, 1)}
    groups = {name: Group.objects.create(name=name, **since) for name in ("第三党小组", "第二党小组")}
    for number, each in enumerate(members):
        each.group = groups["第二党小组" if number < 2 else "第三党小组"]
        each.save()
    few = opened(signed_in("secretary")).content.decode()
    assert re.findall(r'<h3 class="tz-roll-group">(\w+)<small>(\d)', few) == [("第二党小组", "2"), ("第三党小组", "7")]
    assert "data-roll-find" not in few
    duties.people(cast.first.placements.get(), 12)
    assert 'data-spelt="周建华 zhoujianhua zjh"' in opened(signed_in("secretary")).content.decode()


def test_what_is_filled_with_none_is_no_guest_no_topic_and_no_decision(signed_in, cast):
    empty = {"guest_names": "无", "topics": "学习报告\n—", "lecturer": "/", "decision-0-text": "无"}
    sent = typed(**empty, starts_at="下午3点", held_on="2018年5月16日")
    assert signed_in("secretary").post(NEW, sent).status_code == 303
    activity = Activity.objects.get()
    assert (activity.guest_names, activity.topics, activity.lecturer) == ([], ["学习报告"], "")
    assert f"{activity.held_on} {activity.starts_at:%H:%M}" == "2018-05-16 15:00"
    assert not activity.decisions.exists()


def test_decisions_and_votes_come_with_the_record(signed_in, cast):
    rows = {
        "decision-0-text": "更换楼道灯",
        "decision-0-owner": str(cast.secretary.person_id),
        "decision-0-due_on": "2018-06-10",
        "ballot-0-question": "接收预备党员",
        "ballot-0-yes": "8",
        "ballot-0-no": "1",
    }
    sent = typed(institutions=["L01"], **rows)
    assert signed_in("secretary").post(NEW, sent).status_code == 303
    activity = Activity.objects.get(pk=sent["id"])
    assert activity.decisions.get().due_on == date(2018, 6, 10)
    assert (activity.ballots.get().valid, activity.ballots.get().passed) == (True, True)


def test_a_spoilt_paper_is_no_abstention_and_is_shown(signed_in, cast):
    votes = {"ballot-0-question": "选举支部书记", "ballot-0-yes": "7", "ballot-0-spoilt": "2", "ballot-0-secret": "on"}
    sent = typed(institutions=["L01"], **votes)
    client = signed_in("secretary")
    assert client.post(NEW, sent).status_code == 303
    ballot = Activity.objects.get(pk=sent["id"]).ballots.get()
    assert (ballot.present, ballot.yes, ballot.abstain, ballot.spoilt) == (9, 7, 0, 2)
    assert "废票、未投2" in client.get(f"/records/{sent['id']}/").content.decode()
    assert 'name="ballot-0-spoilt" value="2"' in client.get(f"/records/{sent['id']}/revision/").content.decode()


def test_votes_that_do_not_add_up_are_refused_with_the_numbers(signed_in, cast):
    sent = typed(**{"ballot-0-question": "接收预备党员", "ballot-0-yes": "99"})
    response = signed_in("secretary").post(NEW, sent)
    assert response.status_code == 422
    assert "99" in response.content.decode()


def test_the_preview_says_at_once_what_follows(signed_in, cast):
    sent = typed(institutions=["L05", "L04"])
    response = signed_in("secretary").post("/records/preview/", sent, headers={"HX-Request": "true"})
    page = response.content.decode()
    assert "<html" not in page
    assert "主题党日" in page
    assert "应到9人，实到9人" in page
    assert "+4" in page  # two for the theme day, two for the lecture
    assert not Activity.objects.exists()


def test_another_kind_of_gathering_brings_another_roll(signed_in, cast):
    client = signed_in("secretary")
    shown = opened(client).content.decode()
    key = re.search(r'name="roll_key" value="(\d+)"', shown)[1]
    same = client.post("/records/preview/", typed(roll_key=key)).content.decode()
    committee = client.post("/records/preview/", typed(institutions=["L02"], roll_key=key)).content.decode()
    assert 'id="roll"' not in same
    assert 'id="roll" hx-swap-oob' in committee
    assert committee.count('name="absent"') == 3


def test_the_preview_says_when_a_gathering_counts_for_the_month_before(signed_in, cast):
    owed = Duty.objects.filter(organization=cast.first, institution="L05", occurrence="2018-M05")
    client = signed_in("secretary")
    sent = typed(institutions=["L05"], held_on="2018-05-16")
    assert "当期尚未完成" not in client.post("/records/preview/", sent).content.decode()
    owed.update(last_on="2018-05-10", due_on="2018-05-10", grace_until="2018-05-20")
    assert "计入2018年5月（当期尚未完成）" in client.post("/records/preview/", sent).content.decode()


def test_the_preview_takes_the_running_month_and_offers_the_one_in_grace(signed_in, cast):
    april = Duty.objects.get(organization=cast.first, institution="L02", occurrence="2018-M04")
    client = signed_in("secretary")
    sent = typed(institutions=["L02"], held_on="2018-05-04")
    counted, _offer, others = client.post("/records/preview/", sent).text.partition("同一制度只计入一期")
    assert ("2018年5月" in counted, str(april.pk) in counted, str(april.pk) in others) == (True, False, True)
    ticked = client.post("/records/preview/", {**sent, "duties": [april.pk]}).text
    assert f'value="{april.pk}" checked' in ticked


def test_a_preview_without_a_day_waits_for_one(signed_in, cast):
    assert signed_in("secretary").post("/records/preview/", typed(held_on="")).status_code == 200


def test_a_preview_is_only_for_who_records_there(signed_in, cast):
    assert signed_in("other_secretary").post("/records/preview/", typed()).status_code == 404


def test_a_draft_is_saved_as_typed_and_continued(signed_in, cast):
    client = signed_in("secretary")
    key = uuid7()
    sent = typed(key, title="只填了一半", held_on="")
    saved = client.post(f"/records/drafts/{key}/", sent, headers={"X-Autosave": "1"})
    assert saved.status_code == 204
    page = client.get(f"{NEW}&draft={key}").content.decode()
    assert 'value="只填了一半"' in page
    assert "只填了一半" in client.get("/records/drafts/").content.decode()


def test_a_draft_saved_by_its_button_keeps_its_files_and_shows_what_would_follow(signed_in, cast):
    client = signed_in("secretary")
    key = uuid7()
    files = [SimpleUploadedFile("签到表.txt", "周建华".encode()), SimpleUploadedFile("坏图.jpg", bytes(100))]
    page = client.post(f"/records/drafts/{key}/", typed(key) | {"files": files}, follow=True).content.decode()
    assert "应到9人，实到9人" in page
    assert "“坏图.jpg”" in page
    client.post(NEW, typed(key))
    assert [file.name for file in Activity.objects.get(pk=key).evidence.all()] == ["签到表.txt"]


def test_a_draft_is_nobody_elses(signed_in, cast):
    key = uuid7()
    signed_in("secretary").post(
        f"/records/drafts/{key}/", typed(key, title="周书记的草稿"), headers={"X-Autosave": "1"}
    )
    other = signed_in("recorder")
    assert "周书记的草稿" not in other.get("/records/drafts/").content.decode()
    assert "周书记的草稿" not in other.get(f"{NEW}&draft={key}").content.decode()
    assert other.post(f"/records/drafts/{key}/removal/").status_code == 404


def test_handing_in_ends_the_draft_and_a_late_saving_does_not_bring_it_back(signed_in, cast):
    client = signed_in("secretary")
    key = uuid7()
    client.post(f"/records/drafts/{key}/", typed(key), headers={"X-Autosave": "1"})
    client.post(NEW, typed(key))
    late = client.post(f"/records/drafts/{key}/", typed(key), headers={"X-Autosave": "1", "Accept": "application/json"})
    assert late.status_code == 422
    assert not Draft.objects.exists()
    assert client.get(f"{NEW}&draft={key}").url == f"/records/{key}/"


def test_a_discarded_draft_can_be_brought_back(signed_in, cast):
    client = signed_in("secretary")
    key = uuid7()
    client.post(f"/records/drafts/{key}/", typed(key, title="误删"), headers={"X-Autosave": "1"})
    undo = client.post(f"/records/drafts/{key}/removal/", follow=True).content.decode()
    assert not Draft.objects.exists()
    assert f"/records/drafts/{key}/restoration/" in undo
    client.post(f"/records/drafts/{key}/restoration/")
    assert Draft.objects.get(pk=key).body["title"] == ["误删"]


def test_a_returned_record_is_revised_in_the_same_form(signed_in, cast):
    from taizhang.domain.records.actions.reviews import send_back_record
    from tests.support.scenarios.district import actor

    activity = gathering(cast)
    send_back_record(submission_id=activity.submission_id, because="请补充议题", by=actor(cast.street_officer))
    client = signed_in("secretary")
    page = client.get(f"/records/{activity.pk}/revision/").content.decode()
    assert "请补充议题" in page
    assert 'value="学习党的十九大精神"' in page
    sent = typed(activity.pk, title="学习党的十九大报告")
    assert client.post(f"/records/{activity.pk}/revision/", sent).status_code == 303
    activity.refresh_from_db()
    assert (activity.title, activity.submission.state) == ("学习党的十九大报告", "submitted")


def test_an_approved_record_is_not_revised(signed_in, cast):
    from taizhang.domain.records.actions.reviews import approve_records
    from tests.support.scenarios.district import actor

    activity = gathering(cast)
    approve_records(submission_ids=[activity.submission_id], by=actor(cast.street_officer))
    response = signed_in("secretary").post(f"/records/{activity.pk}/revision/", typed(activity.pk, title="改了"))
    assert response.status_code == 422
    assert Activity.objects.get(pk=activity.pk).title == "学习党的十九大精神"


def test_the_identifier_of_a_form_stays_when_it_is_reloaded(signed_in, cast):
    client = signed_in("secretary")
    address = client.get(NEW).url
    page = client.get(address).content.decode()
    key = UUID(address.rpartition("draft=")[2])
    assert f'name="id" value="{key}"' in page


def test_a_new_form_says_what_follows_without_a_second_request(signed_in, cast):
    client = signed_in("secretary")
    blank = client.get(NEW, follow=True).text
    chosen = client.get(f"{NEW}&institution=L05", follow=True).text
    assert 'hx-trigger="load' not in blank + chosen
    assert "tz-effect-good" in chosen and "tz-effect-good" not in blank


def test_the_default_title_is_chinese_for_a_recorder_who_reads_english(signed_in, cast):
    client = signed_in("secretary")
    english = {"Accept-Language": "en"}
    page = client.get(NEW, follow=True, headers=english).text
    assert 'data-name="主题党日"' in page and "<b>Theme day</b>" in page
    sent = typed(title="", institutions=["L05", "L01"])
    client.post(NEW, sent, headers=english)
    assert Activity.objects.get(pk=sent["id"]).title == "主题党日、党员大会"
