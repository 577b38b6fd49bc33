"""An address finds its own record, request or file, and only for those who may see it."""

import pytest

from taizhang.domain.access.roles import Permission
from taizhang.domain.records.models import Correction
from taizhang.web.records.lookups import find_corrections, find_readable_record, find_record
from tests.domain.records.helpers import store_correction, store_record
from tests.domain.refusals import refused
from tests.web.records.helpers import request_of

pytestmark = pytest.mark.slow


def test_a_record_is_found_by_its_identifier_and_knows_its_own_corrections(cast):
    corrected, plain = store_record(cast.first, "corrected"), store_record(cast.first, "plain")
    store_correction(corrected)
    request = request_of(cast.secretary)
    assert [find_record(request, record.pk) for record in (corrected, plain)] == [corrected, plain]
    assert [find_readable_record(request, record.pk).has_corrections for record in (corrected, plain)] == [True, False]


def test_a_member_reads_only_the_records_with_the_own_name_on_the_roll(cast):
    expected, committee = store_record(cast.first, "expected"), store_record(cast.first, "committee")
    expected.attendances.create(person=cast.member.person)
    committee.attendances.create(person=cast.secretary.person)
    request = request_of(cast.member)
    assert find_readable_record(request, expected.pk) == expected
    with refused("records.unknown"):
        find_readable_record(request, committee.pk)


def test_a_branch_finds_and_withdraws_only_its_own_requests_for_correction(signed_in, cast):
    kept, withdrawn = (store_correction(store_record(cast.first, title)) for title in ("kept", "withdrawn"))
    foreign = store_correction(store_record(cast.second, "foreign"))
    assert set(find_corrections(request_of(cast.secretary), Permission.RECORDS_WRITE)) == {kept, withdrawn}
    secretary = signed_in("secretary")
    for correction, status in ((foreign, 404), (withdrawn, 303)):
        assert secretary.post(f"/records/corrections/{correction.pk}/withdrawal/").status_code == status
    assert set(Correction.objects.open()) == {kept, foreign}
