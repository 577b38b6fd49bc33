"""The comparison of a revised record shows names instead of codes."""

import pytest
from django.utils.translation import override

from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.web.records.changes import RecordChangeFormatter, describe_changes
from tests.support.factories.orgs import DAY

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@override("zh-hans")
def test_the_kinds_of_a_revised_record_are_named(town):
    details = {"before": {"institutions": ["L05", "L11"]}, "after": {"institutions": ["L05"]}}
    [change] = describe_changes(details, RecordChangeFormatter({}, {}, find_pack(DAY), ()))
    assert (change.before, change.after) == ("主题党日；政治生日", "主题党日")
