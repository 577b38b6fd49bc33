"""A published lowest grade leads an office to the registers that follow it, and enters nobody by itself."""

from datetime import date

import pytest
from lxml import html

from taizhang.domain.assessments.models import SchemeVersion, Stage
from taizhang.domain.orgs.models import Placement
from taizhang.domain.registers.actions.entries.entries import remove_entry
from taizhang.domain.registers.definitions.reader.files import RegisterFileRefused
from taizhang.domain.registers.models import Entry
from taizhang.packs import REGISTERS
from tests.support.factories import assessments
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register
from tests.support.scenarios.district import browser_of

pytestmark = pytest.mark.slow
CODE = "weak-branches"
TEXT = (REGISTERS / f"{CODE}.yaml").read_text("utf-8")
RESULTS = "/scores/?view=results&previews=on"
NEW = f"/registers/{CODE}/new/?keeper=410103010&graded=HJ1"


def publish(cast, grades, stage=Stage.PUBLISHED):
    """Store the results of a quarter, and return the first."""
    scheme = SchemeVersion.objects.get(code="quarter")
    assessment = assessments.assessment(organization=cast.district, scheme=scheme, stage=stage)
    paths = dict(Placement.objects.on(SEED.on).values_list("organization", "path"))
    results = [assessments.result(assessment, of, grade=grade, path=paths[of.pk]) for of, grade in grades.items()]
    return results[0]


def read_links(account, address=RESULTS):
    response = browser_of(account).get(address)
    assert response.status_code == 200
    return html.fromstring(response.text).xpath("//main//a[starts-with(@href, '/registers/')]/@href")


def test_the_link_starts_an_entry_of_the_nearest_office_and_then_opens_it(schemed):
    register(CODE)
    result = publish(schemed, {schemed.first: "poor", schemed.joint: "fair"})
    assert read_links(schemed.district_officer) == [NEW]
    assert read_links(schemed.street_officer, f"/scores/results/{result.pk}/") == [NEW]
    assert read_links(schemed.secretary) == []
    office = browser_of(schemed.district_officer)
    form = next(form for form in html.fromstring(office.get(NEW).text).forms if "problems" in form.fields)
    assert not Entry.objects.exists()
    office.post(NEW, {**dict(form.form_values()), "year": 2018, "problems": "组织生活不正常"})
    started = Entry.objects.get()
    assert (started.organization, started.values["branch"]) == (schemed.street, "HJ1")
    assert read_links(schemed.street_officer) == [f"/registers/entries/{started.pk}/"]
    remove_entry(entry=started, because="登记有误", by=SEED)
    assert read_links(schemed.street_officer) == [NEW]


def test_only_the_district_is_led_to_adopt_the_register(schemed):
    publish(schemed, {schemed.first: "poor"})
    assert read_links(schemed.district_officer) == [f"/registers/publication/?shipped={CODE}"]
    assert read_links(schemed.street_officer) == []


def test_a_preview_leads_nowhere(schemed):
    register(CODE)
    result = publish(schemed, {schemed.first: "poor"}, Stage.PREVIEW)
    assert read_links(schemed.district_officer) == []
    assert read_links(schemed.district_officer, f"/scores/results/{result.pk}/") == []


def test_a_street_with_the_lowest_grade_is_a_matter_for_the_district(schemed, settings):
    register(CODE)
    publish(schemed, {schemed.street: "poor"})
    assert read_links(schemed.street_officer) == []
    assert read_links(schemed.district_officer) == [f"/registers/{CODE}/new/?keeper=410103&graded=410103010"]

    settings.TODAY = date(2019, 1, 21)  # The register waits to be carried over.
    assert read_links(schemed.district_officer) == [f"/registers/{CODE}/new/?keeper=410103&graded=410103010"]


def test_the_file_says_which_register_follows_the_grade_and_who_may_add_to_it(schemed):
    publish(schemed, {schemed.first: "poor"})
    register(text=TEXT.replace("follows_lowest_grade: branch", ""))
    reserved = TEXT.replace("type: organization,", "type: organization, filled_by: district,")
    register(text=reserved.replace(CODE, "support"))
    assert read_links(schemed.district_officer) == [NEW.replace(CODE, "support")]
    assert read_links(schemed.street_officer) == []


def test_the_field_for_the_graded_organisation_must_hold_an_organisation(db):
    with pytest.raises(RegisterFileRefused) as refused:
        register(text=TEXT.replace("follows_lowest_grade: branch", "follows_lowest_grade: leader"))
    assert [problem.path for problem in refused.value.problems] == ["follows_lowest_grade"]
