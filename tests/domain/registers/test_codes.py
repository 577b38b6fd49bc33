"""A new list gets a code of its own, however its name begins and however long it is."""

import pytest

from taizhang.domain.registers.versions.codes import LONGEST, find_free_code
from tests.domain.registers.helpers import UMBRELLAS
from tests.support.factories.registers import register

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("lost-umbrellas", "lost-umbrellas"),
        ("2018-flood-goods", "flood-goods"),
        ("2018年", "list"),
        ("lao jiu/xiao qu", "lao-jiu-xiao-qu"),
        ("steps", "steps-2"),  # the address of a page
    ],
)
def test_a_code_that_nobody_has_stays_as_far_as_it_is_one(name, code):
    assert find_free_code(name) == code


def test_names_that_come_to_the_same_code_are_told_apart():
    long = "lao-jiu-xiao-qu-gai-zao"
    register(text=UMBRELLAS.replace("lost-umbrellas", find_free_code(long)))
    second = find_free_code(long)
    assert (second, len(second) <= LONGEST) == ("lao-jiu-xiao-qu-ga-2", True)
    assert find_free_code(long.upper()) == second.upper()
