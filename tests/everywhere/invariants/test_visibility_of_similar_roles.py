"""The sweep of test_visibility.py for the remaining users."""

import pytest

from tests.domain.archives.conftest import as_text as as_text
from tests.everywhere.invariants.visibility_helpers import SIMILAR, list_wrong
from tests.everywhere.invariants.visibility_helpers import district as district

pytestmark = pytest.mark.release


@pytest.mark.usefixtures("as_text")
@pytest.mark.parametrize("user", SIMILAR)
def test_a_user_with_a_similar_role_finds_exactly_the_facts_that_their_rules_allow(district, user):
    wrong = list_wrong(district, user)
    assert not wrong, "\n".join(wrong)
