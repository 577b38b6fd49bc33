import pytest


@pytest.fixture(autouse=True)
def files(settings, tmp_path):
    """The papers of steps lie in a folder of the test."""
    settings.MEDIA_ROOT = tmp_path / "files"
