from datetime import UTC, datetime

import pytest
from django.utils import translation

NOW = datetime(2018, 5, 31, 1, tzinfo=UTC)


@pytest.fixture
def town(db, settings, tmp_path):
    """The district with the duties of April and May; `by` is the street's clerk, and `above` the district's."""
    from tests.support.scenarios.district import actor, district

    settings.MEDIA_ROOT = tmp_path
    settings.TODAY = NOW.date()
    cast = district()
    cast.by = actor(cast.street_officer, NOW)
    cast.above = actor(cast.district_officer, NOW)
    with translation.override("en"):
        yield cast
