"""What has many below it shows them in parts: the tree, the page of an organisation, the choices of a filter."""

import re

import pytest

from taizhang.domain.orgs.actions.organizations import OrganizationEntry, create_organizations
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.web.ui.lists.paging import SIZE
from tests.support.factories.orgs import FOUNDED, SEED

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
COMMUNITY = "410103010005"
MANY = 210
CHOSEN = re.compile('<select[^>]*name="organization"')


@pytest.fixture
def many(cast):
    """The community with more branches than a page shows."""
    create_organizations(
        entries=[
            OrganizationEntry(
                f"B{n}", f"何家第{n}支部", f"何家{n:03}", Kind.BRANCH, Category.COMMUNITY, FOUNDED, COMMUNITY
            )
            for n in range(MANY)
        ],
        by=SEED,
    )


def names(html: str) -> set[str]:
    return set(re.findall(r"何家\d{3}", html))


def following(html: str) -> str:
    """Where the next part is."""
    return re.search(r'href="([^"]*[?&;]after=[^"]*)"', html).group(1).replace("&amp;", "&")


def test_many_stand_in_parts_that_follow_each_other_and_are_typed_instead_of_chosen(many, signed_in):
    client = signed_in("street_officer")
    for path in (f"/organizations/tree/?under={COMMUNITY}", f"/organizations/{COMMUNITY}/"):
        first = client.get(path).content.decode()
        link = following(first)
        second = client.get((path if link.startswith("?") else "") + link.partition("#")[0]).content.decode()
        assert len(names(first)) == len(names(second)) == SIZE
        assert not names(first) & names(second)
    assert int(re.search(r'tz-count">(\d+)<', first).group(1)) >= MANY

    assert CHOSEN.search(client.get("/calendar/?organization=HJ1").content.decode())
    page = client.get(f"/calendar/?organization={COMMUNITY}").content.decode()
    assert not CHOSEN.search(page)
    assert 'list="filter_organization-choices"' in page
    assert '<option value="B1">' in client.get("/organizations/choices/", {"organization": "何家001"}).text
