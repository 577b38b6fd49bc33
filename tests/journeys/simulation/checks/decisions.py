"""What was decided stays decided: the notice of a vote prints the voted amount, and every correction since then."""

import re

from tests.journeys.simulation.checks import Problems, compare
from tests.journeys.simulation.district import District
from tests.journeys.simulation.users import rolled_back
from tests.web.registers.papers_helpers import read

PRINTED = re.compile(r"^涉及金额([\d,]+)元", re.MULTILINE)
CORRECTED = re.compile(r"更正：涉及金额由([\d,]+)元改为([\d,]+)元（[^，]+，[^，]+，(?:原因：(\w+)|未填写原因)）")


def check_decided_values(district: District) -> Problems:
    """The page also shows corrections of what the earlier meetings decided, so those of the vote are its last ones."""
    for matter in (matter for matter in district.matters.values() if matter.voted):
        user = district.office()
        with rolled_back():
            page = user.open(f"/{matter.path}/").text_content()
            notice = read(user.client.get(f"/{matter.path}/document/", {"download": "paper-resolution"}).content)
        expected = [(f"{before:,}", f"{after:,}", because) for before, after, because in matter.corrections]
        yield from compare("voted amount", PRINTED.findall(notice), [f"{matter.voted:,}"], matter)
        yield from compare("corrections in the notice", CORRECTED.findall(notice), expected, matter)
        if expected:
            yield from compare("corrections on the page", CORRECTED.findall(page)[-len(expected) :], expected, matter)
