"""Documents name the numbers of registers."""

import pytest

from taizhang.core.cache import request_cache
from taizhang.domain.registers.report_fields import RegisterParts
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


def test_all_numbers_of_registers_are_listed_with_one_query(django_assert_num_queries):
    register("building-sites")
    register("welfare-projects")
    with request_cache(), django_assert_num_queries(1):
        parts = dict(RegisterParts())
    assert parts["building-sites.completed"] == ("已投入使用", "In use")
    assert "welfare-projects.district" in parts
