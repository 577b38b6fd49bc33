"""Places share the SQL of a query's shape, and each gets exactly what its own queryset would have given."""

from collections import Counter
from dataclasses import replace
from datetime import date

import pytest
from django.core.cache import caches
from django.db import connection
from django.db.models import Q
from django.utils import translation

from taizhang.core.statements import shared
from taizhang.domain.access.roles import Reach, Role
from taizhang.domain.duties.actions.packs import supersede_pack
from taizhang.domain.duties.seals import find_seal
from taizhang.domain.indicators import catalogue as catalogues
from taizhang.domain.indicators import stored_groups
from taizhang.domain.indicators.calculation import Calculation
from taizhang.domain.indicators.catalogue import Catalogue
from taizhang.domain.indicators.conditions import Condition, Dimension
from taizhang.domain.indicators.extents import Viewer
from taizhang.domain.indicators.listings import ListingCalculation, list_keys
from taizhang.domain.indicators.numbers import PART
from taizhang.domain.indicators.shapes import fetch_by_shape
from taizhang.domain.indicators.terms import TermCondition
from taizhang.domain.orgs.actions.placements import move_organization
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.models import Person, Placement
from taizhang.domain.registers.actions.publishing import publish_register
from taizhang.domain.registers.reader.files import parse_definition
from taizhang.kernel import trees
from taizhang.kernel.periods import Period
from taizhang.packs import REGISTERS
from tests.support.factories import access, duties, orgs, registers
from tests.support.plugins.page_cache import real_cache
from tests.support.scenarios.district import actor, district, gathering

pytestmark = pytest.mark.slow
TODAY = date(2018, 5, 31)
MAY = Period.parse("2018-M05")
OPERATOR = Viewer(None, TODAY, TODAY)


class Comparison:
    """Compares each query of groups with the ordinary one, and counts by subject those that built no queryset."""

    def __init__(self):
        self.reused = Counter()

    def __call__(self, select, grouping, detail):
        built = []
        rows, sql = run(lambda: fetch_by_shape(lambda *given: built.append(1) or select(*given), grouping, detail))
        if not built:
            code = grouping.sources[0].subject.code
            self.reused[code] += 1
            assert (rows, sql) == run(lambda: select(grouping, detail)), code
        return rows


def run(fetch):
    """Return the rows in a fixed order, and the SQL of the last query."""
    sent = [""]

    def note(execute, sql, parameters, many, context):
        sent.append(context["cursor"].mogrify(sql, parameters))
        return execute(sql, parameters, many, context)

    with connection.execute_wrapper(note):
        rows = sorted(fetch(), key=repr)
    return rows, sent[-1]


@pytest.fixture
def town(db, settings):
    """The street has 16 members and a gathering, and the unit 3 members."""
    settings.TODAY = TODAY
    cast = district()
    gathering(cast)
    with real_cache(settings):
        yield cast


@pytest.fixture(autouse=True)
def comparison(monkeypatch):
    comparison = Comparison()
    monkeypatch.setattr(stored_groups, "fetch_by_shape", comparison)
    return comparison


def find_place(organization):
    return Placement.objects.on(TODAY).get(organization=organization)


def count(code, organization, viewer=OPERATOR, days=MAY, catalogue=None):
    """Count without the cache of counts, whose answer would hide that of the SQL."""
    caches["counts"].clear()
    term = (catalogue or Catalogue(viewer.on)).parse(code) if isinstance(code, str) else code
    return Calculation(viewer, find_place(organization), allow_partial=True).read(term, days).part


def count_thrice(code, organization, **options):
    """Count until the shape has its SQL."""
    [number] = {count(code, organization, **options) for _call in range(3)}
    return number


def list_terms(catalogue):
    """List every indicator, and the first of each subject with a condition of each dimension."""
    terms = catalogue.list_terms()
    for subject in catalogue:
        plain = next(term for term in terms if term.subject is subject)
        for dimension in subject.dimensions:
            terms += [plain.narrow(code) for code in list(dimension.conditions)[:1]]
    return terms


@pytest.mark.parametrize("by_child", [False, True])
def test_the_whole_catalogue_has_the_ordinary_sql_at_another_place(town, comparison, by_child):
    registers.entry(organization=town.street)
    places = [find_place(organization) for organization in (orgs.street(town.district), town.unit, town.street)]
    Catalogue(TODAY).list_terms()  # The first catalogue of a process loads the pack.
    for place in places:
        calculation = Calculation(OPERATOR, place, by_place=not by_child)
        if by_child:
            calculation.group_by_child()
        calculation.load((term, Period.of_year(MAY.year)) for term in list_terms(Catalogue(TODAY)))
    assert comparison.reused.keys() >= {"members", "gatherings", "duties", "register.investment-projects"}


def test_listed_rows_share_their_sql_but_not_with_the_groups(town):
    term = Catalogue(TODAY).parse("members")
    count_thrice(term, town.street)
    listed = []
    for organization in (town.street, town.unit, town.street, town.unit):
        number = ListingCalculation(OPERATOR, find_place(organization)).read(term, MAY)
        listed.append((number.part, len(set(list_keys(number, PART)))))
    assert listed == [(16, 16), (3, 3)] * 2
    assert Calculation(OPERATOR, find_place(town.unit), by_place=True).read(term, MAY).part == 3


def test_viewers_of_one_shape_get_their_own_parts(town, comparison):
    second = Viewer(town.other_secretary, TODAY, TODAY)
    assert count_thrice("members", town.community) == 13
    assert count_thrice("members", town.community, viewer=Viewer(town.secretary, TODAY, TODAY)) == 9
    comparison.reused.clear()
    assert count("members", town.community, second) == 4
    assert count("members", town.street, second) == 4
    assert comparison.reused["members"] == 1


def test_the_reach_of_a_grant_belongs_to_the_shape(town):
    accounts = [access.account() for _reach in range(2)]
    access.grant(accounts[0], Role.OFFICE, town.community, Reach.SUBTREE)
    access.grant(accounts[1], Role.OFFICE, town.community, Reach.OWN)
    assert [count_thrice("members", town.street, viewer=Viewer(one, TODAY, TODAY)) for one in accounts] == [13, 0]


def test_the_days_and_the_day_of_knowledge_belong_to_the_shape(town):
    assert count_thrice("gatherings.held", town.street) == 1
    assert count_thrice("gatherings.held", town.street, days=MAY.previous) == 0
    before = Viewer(None, TODAY, date(2018, 5, 16))  # It was recorded on the next day.
    assert count_thrice("gatherings.held", town.street, viewer=before, catalogue=Catalogue(TODAY)) == 0


def test_a_lock_of_one_place_is_not_that_of_another(town, comparison):
    march = Period.parse("2018-M03")
    duties.seal(find_place(town.street))
    count_thrice("duties.owed", town.unit, days=march)
    comparison.reused.clear()
    count("duties.owed", town.street, days=march)
    assert not comparison.reused


def test_a_move_in_the_tree_shows_at_once(town, comparison):
    assert count_thrice("members", town.street) == 16
    by = actor(town.district_officer)
    move_organization(organization=town.joint, under=town.unit, on=date(2018, 5, 18), because="调整", by=by)
    comparison.reused.clear()
    assert [count("members", town.street), count("members", town.unit)] == [13, 6]
    assert comparison.reused["members"] == 2


def test_a_new_pack_gives_new_sql_even_while_the_old_one_is_still_in_use(town):
    gathering(town, "L01", theme="service")
    july = Viewer(None, date(2018, 7, 2), date(2018, 7, 2))
    assert count_thrice("gatherings.held+red_theme", town.street, viewer=july) == 0
    old = Catalogue(july.on)
    old.list_terms()
    themes = [{**theme, "red": True} for theme in duties.pack_file().content["themes"]]
    pack_file = duties.pack_file(version=99, themes=themes, valid_from="2018-07-01")
    supersede_pack(pack_file=pack_file, by=duties.actor())
    assert count_thrice("gatherings.held+red_theme", town.street, viewer=july, catalogue=old) == 0
    assert count_thrice("gatherings.held+red_theme", town.street, viewer=july) == 1


def test_a_new_version_of_a_register_gives_new_sql_even_while_the_old_one_is_still_in_use(town, comparison):
    code = "register.investment-projects.key_provincial"
    registers.entry(organization=town.street)
    old = Catalogue(TODAY)
    old.list_terms()
    assert count_thrice(code, town.street) == 1
    assert comparison.reused
    text = (REGISTERS / "investment-projects.yaml").read_text("utf-8")
    text = text.replace("version: ", "version: 9").replace("tier == provincial", "tier == district")
    publish_register(definition=parse_definition(text.encode(), "investment-projects"), by=orgs.SEED)
    assert count_thrice(code, town.street, catalogue=old) == 1
    assert count(code, town.street) == 0


def test_catalogues_share_the_subjects_of_one_day_and_language(town):
    members = Catalogue(TODAY).parse("members").subject
    assert Catalogue(TODAY).parse("members").subject is members
    with translation.override("zh-hant"):
        translated = Catalogue(TODAY).parse("members").subject
        assert translated is not members
        assert Catalogue(date(2018, 1, 31)).parse("members").subject is not translated


def test_a_new_text_of_schooling_gives_new_sql(town, comparison):
    Person.objects.update(education="初中")
    assert count_thrice("members+graduate", town.street) == 0
    assert comparison.reused
    orgs.person(town.first, education="研究生")
    assert count("members+graduate", town.street) == 1


def match_by_lookup(extent):
    return Q(pk__isnull=Placement.objects.filter(path=extent.path, kind=Kind.UNIT).exists())


def match_by_cached_seals(extent):
    return Q(pk__isnull=find_seal(extent.path, Period.parse("2018-Q1")) is not None)


def match_by_length(extent):
    return Q(pk__isnull=len(trees.label(extent.path)) > 9)


@pytest.mark.parametrize(("match", "of_unit"), [(match_by_lookup, 0), (match_by_cached_seals, 0), (match_by_length, 3)])
def test_a_subject_that_examines_its_path_stays_ordinary(town, comparison, monkeypatch, match, of_unit):
    duties.seal(find_place(town.unit))
    members = Catalogue(TODAY).parse("members").subject
    subject = replace(members, dimensions=[Dimension("own", "", [Condition("own", "", match)])])
    monkeypatch.setattr(catalogues, "_list_providers", lambda: [lambda _catalogue: [subject]])
    assert [count_thrice("members+own", town.street), count("members+own", town.unit)] == [16, of_unit]
    assert not comparison.reused


def test_conditions_with_one_name_do_not_share_their_sql(town):
    def narrow(kind):
        term = Catalogue(TODAY).parse("members")
        condition = Condition("org_a", "", Q(org_kind=kind))
        return replace(term, filters=(TermCondition(term.subject.dimensions[0], condition),))

    assert count_thrice(narrow(Kind.BRANCH), town.street) == 13
    assert count(narrow(Kind.JOINT_BRANCH), town.street) == 3


def test_long_sql_is_not_kept(town, comparison, monkeypatch):
    monkeypatch.setattr(shared, "LONGEST_SQL", 100)
    assert count_thrice("members", town.street) == 16
    assert not comparison.reused
