"""A county that has only towns does not read of streets."""

import pytest
from django.utils import translation

from taizhang.domain.orgs.kinds import Kind
from tests.support.factories.orgs import organization


@pytest.mark.parametrize(
    ("top", "below", "word"),
    [
        ("中共青川县委员会", [], "乡镇"),
        ("中共青川市委员会", ["大安镇党委", "柳林乡党委"], "乡镇"),
        ("中共青川县委员会", ["大安镇党委", "城关街道党工委"], "街道"),
        ("中共青川区委员会", [], "街道"),
    ],
)
def test_the_tier_below_the_top_is_called_after_what_is_there(db, top, below, word):
    above = organization(Kind.DISTRICT, None, name=top)
    for name in below:
        organization(Kind.STREET, above, name=name)
    with translation.override("zh-hans"):
        assert str(Kind.STREET.label).startswith(word)
