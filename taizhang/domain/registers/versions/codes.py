"""Find a code that no register has, so that a new list never becomes the next version of another."""

import re
from itertools import count

from taizhang.domain.registers.models import Register

LONGEST = 20
PAGES = frozenset({"publication", "steps"})  # addresses below /registers/ that are no register
_NO_BEGINNING = re.compile(r"^[^A-Za-z]+")
_BETWEEN = re.compile(r"[^A-Za-z0-9_-]+")


def find_free_code(code: str) -> str:
    """Return the code as far as it can be one and is free, else with the first number that makes it free.

    What stands before the first letter is left out, such as the year in “2018-flood-goods”.
    """
    wanted = _BETWEEN.sub("-", _NO_BEGINNING.sub("", code))[:LONGEST].strip("-_") or "list"
    taken = PAGES | {each.lower() for each in Register.objects.order_by().values_list("code", flat=True).distinct()}
    if wanted.lower() not in taken:
        return wanted
    endings = (f"-{number}" for number in count(2))
    numbered = (f"{wanted[: LONGEST - len(end)].rstrip('-_')}{end}" for end in endings)
    return next(each for each in numbered if each.lower() not in taken)
