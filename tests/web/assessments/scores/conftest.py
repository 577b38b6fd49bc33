"""Default schemes in force, and a quarter that was closed."""

import pytest


@pytest.fixture
def schemed(db: None, demo_day):
    """The cast of the last day of May with the default schemes in force."""
    from tests.support.snapshots import once_built

    return once_built("district with schemes", _schemed)


@pytest.fixture
def judged(db: None, demo_day):
    """The first quarter marked by the street and closed by the district."""
    from tests.support.snapshots import once_built
    from tests.web.assessments.scores.quarter import closed

    return once_built("closed quarter", lambda: closed(_schemed()))


@pytest.fixture
def with_share(db: None, demo_day):
    """The cast with the default schemes, in which only a third of a group can have the year's best grade."""
    from taizhang.domain.assessments.actions.schemes import publish_scheme
    from taizhang.domain.assessments.schemefile.file import load_scheme, parse_scheme
    from tests.support.factories.orgs import SEED
    from tests.support.factories.schemes import FIRST_VERSIONS
    from tests.support.scenarios.district import district

    cast = district()
    text = (FIRST_VERSIONS / "default-year.yaml").read_text("utf-8").replace("from: 90}", "from: 90, share: 1/3}")
    for file in (parse_scheme(text, "year.yaml"), load_scheme(FIRST_VERSIONS / "default-quarter.yaml")):
        publish_scheme(scheme_file=file, by=SEED)
    return cast


def _schemed():
    from tests.support.factories.orgs import SEED
    from tests.support.factories.schemes import publish_first_versions
    from tests.support.scenarios.district import district

    cast = district()
    publish_first_versions(by=SEED)
    return cast
