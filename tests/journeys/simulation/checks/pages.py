"""After work is returned, withdrawn or undone, both sides can open its page, and a return has its reason on top."""

from contextlib import suppress

from tests.journeys.simulation.district import STREETS, District, NoSubject
from tests.journeys.simulation.events import Affected
from tests.journeys.simulation.users import must_succeed, rolled_back
from tests.web.returned import read_return


def open_as_both_sides(district: District, page: Affected) -> None:
    users = [district.office()]
    if page.organization in district.staff:
        users.append(district.office(page.organization, colleague=0 if page.organization in STREETS else 1))
    elif district.branches[page.organization] in district.open_branches:
        with suppress(NoSubject):  # The post may be vacant.
            users.append(district.secretary(page.organization))
    else:
        return  # Most pages of a branch end with it.
    with rolled_back(), must_succeed():
        for user in users:
            shown = read_return(user.open(page.address))
            assert page.because in shown, f"{page.address} does not show {user.account} the reason on top."
