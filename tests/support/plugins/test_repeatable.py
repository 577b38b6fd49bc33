"""Tests get the same clock and the same random bytes in every run."""

import os
import secrets
import subprocess
import sys
import time
from random import Random
from uuid import UUID, uuid4

import pytest
from django.utils import timezone

from taizhang.domain.ballots.codes import generate_code
from tests.support.plugins.repeatable import TEST_MOMENT, building_shared_data, seeded_randomness


@pytest.fixture(scope="module")
def shared_moment():
    return timezone.now()


def test_the_clock_starts_at_the_fixed_moment_and_shared_data_is_older(shared_moment):
    assert shared_moment < TEST_MOMENT <= timezone.now()
    assert timezone.localdate() == TEST_MOMENT.date()


def test_a_program_that_a_test_starts_has_the_clock_of_the_test():
    before = time.time()
    answer = subprocess.check_output([sys.executable, "-c", "import time; print(time.time())"])
    assert before - 1 < float(answer) < time.time() + 1


def test_the_name_of_a_test_is_its_seed():
    name = "tests/support/plugins/test_repeatable.py::test_the_name_of_a_test_is_its_seed"
    drawn = os.urandom(16)
    assert drawn in Random(name).randbytes(1024)


def test_the_same_seed_gives_the_same_identifiers_and_codes():
    def draw(seed: str) -> set[UUID | str]:
        with seeded_randomness(seed):
            return {uuid4(), secrets.token_hex(), generate_code()}

    assert draw("one") == draw("one")
    assert not draw("one") & draw("another")


def test_building_shared_data_takes_no_random_bytes_from_the_test():
    with seeded_randomness("one"):
        with building_shared_data("a district"):
            uuid4()
        assert os.urandom(8) == Random("one").randbytes(8)
