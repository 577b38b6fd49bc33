"""Constants and steps that several test files share."""

from datetime import date

import pytest

from taizhang.domain.orgs.models import Person
from tests.support.scenarios.district import district

TODAY = date(2018, 5, 31)


@pytest.fixture
def detailed_town(db, settings):
    """The street has 9, 4 and 3 members in its branches, and the unit 3. Only three people have any details."""
    settings.TODAY = TODAY
    cast = district()
    Person.objects.update(sex=0, born_on=None, education="")
    Person.objects.filter(account=cast.secretary).update(sex=1, born_on=date(1982, 5, 31), education="大学本科")
    Person.objects.filter(account=cast.recorder).update(sex=2, born_on=date(1982, 6, 1), education="初中")
    Person.objects.filter(account=cast.member).update(sex=2, born_on=date(1950, 1, 1), education="研究生")
    return cast


def list_texts(table):
    return {row.key: [number.text for number in row.numbers] for row in (table.total, *table.rows)}
