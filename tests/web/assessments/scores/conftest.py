"""Default schemes in force, and a quarter that was closed."""

import pytest


@pytest.fixture
def schemed(db: None, demo_day):
    """The cast of the last day of May with the default schemes in force."""
    from tests.snapshots import once_built

    return once_built("district with schemes", _schemed)


@pytest.fixture
def judged(db: None, demo_day):
    """The first quarter marked by the street and closed by the district."""
    from tests.snapshots import once_built
    from tests.web.assessments.scores.quarter import closed

    return once_built("closed quarter", lambda: closed(_schemed()))


def _schemed():
    from taizhang.domain.assessments.actions.schemes import publish_default_schemes
    from tests.factories.orgs import SEED
    from tests.web.district import district

    cast = district()
    publish_default_schemes(by=SEED)
    return cast
