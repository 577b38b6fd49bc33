"""Courses that several test files share."""

import pytest


@pytest.fixture
def offers(db: None, demo_day: object):
    """The cast with three courses and a lesson at home."""
    from tests.modules.learning.offered_courses import build_offers  # Django is not set up when this file is read.

    return build_offers()
