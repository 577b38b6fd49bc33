"""Load the demo district in stages: first its 23,000 fictional members in over 900 branches, then their records."""

from random import Random

from taizhang.seeds.demo import BEFORE, SEED, load_organizations, load_people, load_posts, load_rules, owed, planned
from taizhang.seeds.organizations import build_district
from taizhang.seeds.people import BranchRoster
from taizhang.seeds.records import BranchLife, list_reviewers


def settle() -> list[BranchRoster]:
    """Rules, organisations, people and posts, as in the demo, before anything is owed."""
    random = Random(SEED)
    load_rules(BEFORE)
    root = build_district(random)
    organizations = load_organizations(root, BEFORE)
    rosters = load_people(root, organizations, random, BEFORE)
    load_posts(rosters, organizations, root, BEFORE)
    return rosters


def recorded(rosters: list[BranchRoster], months: int) -> BranchLife:
    """The first months with their duties issued and their gatherings handed in; all of these wait for review."""
    random = Random(SEED)
    branches, gatherings = planned(rosters, random)
    life = BranchLife(branches, list_reviewers(rosters, BEFORE.at), random)
    for month in range(1, months + 1):
        owed(month)
        life.record([each for each in gatherings if each.recorded_at.month == month])
    return life
