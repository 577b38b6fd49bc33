"""The name, kind, place and term of an organisation are changed from above, also by an import."""

from datetime import date
from io import BytesIO

import pytest

from taizhang.domain.access.policy import scope
from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.actions.import_runs import apply_in_transaction, preview
from taizhang.domain.imports.files.storage import pack_files
from taizhang.domain.orgs.actions import placements
from taizhang.domain.orgs.actions.organizations import update_description
from taizhang.domain.orgs.kinds import Category, Kind
from taizhang.domain.orgs.names import placement
from tests.domain.refusals import refused
from tests.support.factories.access import actor
from tests.support.factories.orgs import DAY

pytestmark = pytest.mark.slow


def import_rights(cast):
    return {"where": scope(cast.street_officer, Permission.IMPORTS_RUN, on=DAY), "by": actor(cast.street_officer)}


def upload(cast, kind, *lines):
    file = BytesIO("\n".join(lines).encode())
    if kind == "district":
        file = pack_files([("党组织.csv", file)])
    return preview(kind=kind, file=file, name="党组织.csv", **import_rights(cast)).run


def test_no_action_lets_a_street_change_its_own_place(cast):
    own = {"organization": cast.street, "by": actor(cast.street_officer)}
    for action, values in (
        (placements.rename_organization, {"name": "新街道党工委", "short_name": "新街道"}),
        (placements.reclassify_organization, {"kind": Kind.STREET, "category": Category.OFFICE}),
        (placements.move_organization, {"under": cast.unit}),
        (placements.merge_organizations, {"into": cast.unit}),
        (placements.close_organization, {}),
        (placements.correct_founding_day, {}),
    ):
        with refused("orgs.own-change"):
            action(**own, **values, on=DAY, because="调整")
    with refused("orgs.own-change"):
        update_description(**own, facts={"term_years": 4})


def test_a_list_of_a_street_renames_its_community_but_not_the_street(cast):
    before = placement(cast.street, DAY).name
    rows = (
        f"{cast.street.code},中共二七区新城街道工作委员会,2001-01-01",
        f"{cast.community.code},中共二七区新苑社区委员会,",
    )
    run = upload(cast, "district", "党组织代码,党组织全称,成立日期", *rows)
    assert run.refused == []
    apply_in_transaction(run=run, **import_rights(cast))
    assert [placement(row, DAY).name for row in (cast.street, cast.community)] == [before, "中共二七区新苑社区委员会"]
    cast.street.refresh_from_db()
    assert cast.street.founded_on != date(2001, 1, 1)


def test_the_preview_of_divisions_refuses_another_name_for_the_own_street(cast):
    run = upload(cast, "divisions", "code,name,parent_code,level", f"{cast.street.code},新城街道,410103,street")
    assert [(fault["row"], fault["column"]) for fault in run.refused] == [(2, "name")]
