"""Procedure and roster never disagree. The stored entries are compared with the model's members, by no product code."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from datetime import date
from itertools import pairwise
from uuid import UUID

from taizhang.domain.orgs.models import Membership
from tests.journeys.simulation.cases import ADMISSION, TRANSFERS, Case, read_cases
from tests.journeys.simulation.checks import Problems, compare
from tests.journeys.simulation.district import District
from tests.journeys.simulation.model import ONE_DAY, OUTSIDE, Member, Move


def check_transfers(district: District) -> Problems:
    """Each move of a member is listed once, nothing else is, and a letter is open as long as its member stays."""
    if not district.keeps_procedures:
        return
    listed = defaultdict[UUID, list[Move]](list)
    for case in read_cases(TRANSFERS):
        member = district.members.get(case.person_id)
        if member is None:
            yield "nobody's transfer", str(case)
        elif case.steps.keys() & {"received", "arrived"}:
            listed[member.pk].append(_read_move(case))
        elif move := find_move_under_review(case, member):
            listed[member.pk].append(move)
        else:
            yield from _check_letter(district, case, member)
        if case.pk not in district.letters and ("letter" in case.steps or "name" in case.values):
            yield "invented letter", str(case)
    for member in district.members.values():
        yield from _check_moves(district, member, listed[member.pk])


def check_admissions(district: District) -> Problems:
    """A case is with its person's branch, ends with the membership, and claims nothing that the roster lacks."""
    cases = read_cases(ADMISSION) if district.keeps_procedures else []
    for case in cases:
        if member := district.members.get(case.person_id):
            yield from _check_case_of_member(case, member)
        elif case.person_id is None or "approved" in case.steps:
            yield "case without its person", str(case)
        elif case.is_open:
            yield from compare("applicant's branch", case.branch, district.find_successor(case.branch), case)
    counts = Counter(case.person_id for case in cases if case.is_open)
    yield from compare("two open cases", [key for key in counts if counts[key] > 1], [], "the district")


def find_move_under_review(letter: Case, member: Member) -> Move | None:
    """Return the departure that was entered on the roster while the receipt of a letter waits."""
    departures = [move for move in _list_moves(member) if letter.waiting and move[2] == OUTSIDE]
    later = [move for move in departures if move[0] >= letter.steps["letter"]]
    return next(iter(later or (departures[-1:] if member.ending else ())), None)


def _check_case_of_member(case: Case, member: Member) -> Problems:
    if case.is_open:
        yield from compare("case's branch", case.branch, "" if member.ending else member.branch, case)
    if case.ending not in ("", "duplicate"):
        yield from compare("case's ending", case.ending, member.ending, case)
    if "confirmation_approved" in case.steps and not (member.ending or member.is_merged):
        standing = Membership.objects.filter(person=member.pk).latest("starts_on").standing
        yield from compare("standing", standing, "formal", case)


def _read_move(case: Case) -> Move:
    if "arrived" in case.steps:
        return case.steps["arrived"], OUTSIDE, case.branch_then
    day = date.fromisoformat(case.values.get("received_on") or str(case.steps["received"]))
    return day, case.branch_then, case.values.get("branch") or OUTSIDE


def _check_letter(district: District, case: Case, member: Member) -> Problems:
    has_stayed = not member.ending and member.branch == district.find_successor(case.branch)
    since = [stay for stay in member.stays if stay.last >= case.steps.get("letter", date.min) - ONE_DAY]
    if case.is_open and not has_stayed:
        yield "open letter of somebody who has left", f"{case} {member.stays}"
    if case.ending and has_stayed and all(stay.branch == case.branch_then and not stay.ending for stay in since):
        yield "closed letter of somebody who has stayed", f"{case} {member.stays}"


def _check_moves(district: District, member: Member, listed: list[Move]) -> Problems:
    """Compare the balance of each branch and day, because the roster keeps only the last branch of a day."""
    if member.is_merged:  # Where two records meet, the branch changes without a transfer.
        days = {stay.first for stay in member.stays} | {day for day, _source, _target in _list_moves(member)}
        yield from compare("moves after a merge", [move for move in listed if move[0] not in days], [], member.stays)
        return
    stored = _balance(district, [*listed, *member.reorganized])
    expected = _balance(district, [*_list_moves(member), *member.first_day_moves])
    yield from compare("moves", stored, expected, f"{listed} of {member.stays}")


def _list_moves(member: Member) -> Iterator[Move]:
    for stay, later in pairwise([*member.stays, None]):
        if stay.ending == "moved_out":
            yield stay.last + ONE_DAY, stay.branch, OUTSIDE
        if later and stay.ending in ("", "moved_out"):
            yield later.first, OUTSIDE if stay.ending else stay.branch, later.branch


def _balance(district: District, moves: list[Move]) -> dict[tuple[date, str], int]:
    balance = Counter()
    for day, source, target in moves:
        balance[day, district.find_successor(source, day - ONE_DAY)] -= 1
        balance[day, district.find_successor(target, day - ONE_DAY)] += 1
    return {key: count for key, count in balance.items() if count}
