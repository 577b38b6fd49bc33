"""The cast with its duties, a folder for uploads, and English messages."""

import pytest
from django.utils import translation


@pytest.fixture
def town(db, settings, tmp_path):
    from tests.support.factories.orgs import DAY
    from tests.support.scenarios.district import district

    settings.TODAY = DAY
    settings.MEDIA_ROOT = tmp_path
    cast = district()
    with translation.override("en"):
        yield cast
