"""Each test has a folder of files of its own."""

import pytest


@pytest.fixture(autouse=True)
def files(settings, tmp_path):
    """Files lie in a folder of the test."""
    settings.MEDIA_ROOT = tmp_path / "files"
    return settings.MEDIA_ROOT
