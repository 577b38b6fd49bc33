import pytest


@pytest.fixture
def committing(django_db_setup, django_db_blocker):
    """Let the simulation use a database of its own."""
    with django_db_blocker.unblock():
        yield
