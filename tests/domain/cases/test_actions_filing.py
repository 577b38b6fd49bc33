"""A case has a number, a last day and an office that is not the one it is about; without a name it names nobody."""

from concurrent.futures import ThreadPoolExecutor
from datetime import date
from uuid import uuid4

import pytest
from django.db import connection

from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.domain.cases.actions.cases import CaseEntry, file_case
from taizhang.domain.cases.kinds import CaseKind
from taizhang.domain.cases.models import TERMS, Case, find_due_date
from taizhang.domain.cases.queries import build_anonymous_actor, find_case_by_receipt, format_receipt, hash_receipt
from taizhang.domain.orgs.actions.calendar import seed_calendar
from taizhang.kernel.errors import Refused
from tests.domain.refusals import refused
from tests.support.factories import cases, orgs

pytestmark = pytest.mark.slow
DB = pytest.mark.django_db


@DB
def test_the_last_day_counts_working_days_of_the_official_calendar():
    seed_calendar(first_year=2018, last_year=2018, by=orgs.SEED)  # the Dragon Boat Festival is on the 18th of June
    for kind, day in (
        (CaseKind.COMPLAINT, date(2018, 6, 6)),
        (CaseKind.SUGGESTION, date(2018, 6, 28)),
        (CaseKind.SUPPORT, date(2018, 5, 23)),
        (CaseKind.CORRECTION, date(2018, 6, 6)),
    ):
        assert find_due_date(kind, date(2018, 5, 16)) == day
        assert str(TERMS[kind].clause)


@DB
def test_a_case_about_a_street_comes_to_the_district_and_never_to_the_street():
    street = orgs.street(name="五里堡街道")
    member = orgs.person(orgs.branch(street))
    assert cases.case(member).office == street
    assert cases.case(member, about=street.pk).office == orgs.district()
    assert cases.case(member, about_words="五里堡街道").office == orgs.district()


@DB
def test_a_name_that_no_organisation_has_stays_as_words():
    filed = cases.case(about_words="隔壁单位")
    assert (filed.organization, filed.organization_words) == (None, "隔壁单位")


@DB
def test_nobody_s_name_no_moment_and_no_identifier_of_the_moment_stay_of_an_anonymous_case():
    filed = cases.anonymous()
    trace = AuditEntry.objects.get(subject_id=filed.pk)
    assert (trace.actor_id, trace.actor_name) == (None, "anonymous")
    assert (trace.at.minute, filed.filed_at.minute, filed.steps.get().at.minute) == (0, 0, 0)
    assert filed.person_id is None
    assert filed.pk.version == 4
    assert filed.steps.get().pk.version == 4
    assert cases.WORDS not in str(trace.details) + trace.subject_label


@DB
def test_the_code_finds_the_case_and_is_not_what_is_kept():
    token = uuid4()
    code = format_receipt(token)
    filed = cases.anonymous(code)
    assert find_case_by_receipt(code.lower().replace("-", " ")) == filed
    assert code.replace("-", "") not in filed.receipt
    assert format_receipt(token) == code
    for forged in ("", "AAAA-AAAA-AAAA-AAAA", "字" * 500):
        with refused("cases.receipt.unknown"):
            find_case_by_receipt(forged)


@DB
def test_each_case_takes_one_number_however_often_its_form_is_sent():
    assert cases.anonymous("ONE1") == cases.anonymous("ONE1")
    key = uuid4()
    member = orgs.person()
    assert cases.case(member, id=key) == cases.case(member, id=key)
    with pytest.raises(Refused):
        cases.case(orgs.person(), id=key)
    assert Case.objects.count() == 2

    # A refused case takes no number, and each year begins with one.
    for text in ("", "  \n ", "\u200b\u202e", "字" * 2001):
        with pytest.raises(Refused):
            cases.case(member, text=text)
    assert cases.case(member).number == "2018-0003"
    assert cases.case(member, at=cases.AT.replace(year=2019)).number == "2019-0001"
    assert cases.anonymous("TWO2").number == "2018-0004"  # Another code is another form.


@DB
def test_numbers_of_persons_are_masked_and_unseen_signs_are_dropped():
    number = orgs.id_number()
    filed = cases.case(text=f"电话13812345678，身份证{number}\u202e\u200b\x07")
    assert "13812345678" not in filed.text
    assert not {"\u202e", "\u200b", "\x07"} & set(filed.text)
    assert "138****5678" in filed.text


def test_of_many_who_file_at_once_each_has_a_number_of_its_own_without_gaps(own_database):
    orgs.district()

    def one(n: int) -> str:
        try:
            unknown = n % 2
            by = build_anonymous_actor(cases.AT)
            receipt = hash_receipt(f"CODE{n}") if unknown else None
            entry = CaseEntry(CaseKind.COMPLAINT, f"第{n}件", "材料太多", receipt=receipt)
            return file_case(entry=entry, by=by if unknown else Actor("甲", cases.AT)).number
        finally:
            connection.close()

    with ThreadPoolExecutor(4) as pool:
        numbers = sorted(pool.map(one, range(12)))
    assert numbers == [f"2018-{n:04d}" for n in range(1, 13)]
