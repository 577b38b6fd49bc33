"""When a register becomes sensitive, the names of its entries leave duties, reviews and notices. Nothing else does."""

import pytest

from taizhang.core.models import AuditEntry
from taizhang.domain.duties.models import Waiver
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.models import Notice
from taizhang.domain.registers.actions.effects.sealing import replace_sealed_names
from taizhang.domain.registers.actions.entries.entries import remove_entry, restore_entry
from taizhang.domain.reviews.models import Submission
from tests.domain.registers.actions.helpers import Works, build_works, duty_of, next_repairs, reload
from tests.domain.registers.offices import standing
from tests.support.factories.orgs import SEED
from tests.support.factories.registers import register

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
LAMP = "设施维修 2018-0001"
DOOR = "设施维修 2018-0002"
REASON = "王师傅填错了"


def seal_repairs() -> None:
    register(text=next_repairs(("key: name", "key: name\nsensitive: true")))


def tell(works: Works, about_kind: str, about, label: str, kind: Kind = Kind.STEP_RETURNED, **values: str) -> Notice:
    """Store a notice that has been read, of which there can be several about one thing."""
    subject = {"about_kind": about_kind, "about_id": about.pk, "about_label": label}
    return Notice.objects.create(person=works.reader, kind=kind, values=values, at=SEED.at, read_at=SEED.at, **subject)


def test_duties_reviews_and_notices_call_only_the_sealed_entries_by_their_numbers():
    works = build_works()
    lamp_step, hedge_step = standing(works.lamp, "mended"), standing(works.hedge, "mended")
    lamp_duty, hedge_duty = duty_of(works.lamp, "mended"), duty_of(works.hedge, "mended")
    with_reason = [
        tell(works, "step", lamp_step, "路灯 · 修复", because=REASON),
        tell(works, "row", works.lamp.log_rows.get(), "路灯 · 付款", because=REASON),
    ]
    without_reason = [
        tell(works, "step", lamp_step, "路灯 · 修复"),
        tell(works, "entry", works.lamp, "路灯"),
        tell(works, "entry", works.door, "单元门"),
        tell(works, "duty", lamp_duty, "路灯 · 修复"),
    ]
    without_name = [
        tell(works, "register", works.lamp, "设施维修"),
        tell(works, "register", lamp_step, "设施维修", Kind.ENTRIES_CHANGED),
        tell(works, "entry", works.lamp, f"{LAMP} · 修复"),
    ]
    of_gardens = [
        tell(works, "step", hedge_step, "绿篱 · 补种", because=REASON),
        tell(works, "row", works.hedge.log_rows.get(), "绿篱 · 账单", because=REASON),
        tell(works, "entry", works.hedge, "绿篱"),
        tell(works, "duty", hedge_duty, "绿篱 · 补种"),
    ]

    seal_repairs()

    assert [reload(duty).title for duty in (lamp_duty, hedge_duty)] == [f"{LAMP} · 修复", "绿篱 · 补种"]
    labels = dict(Submission.objects.values_list("subject_id", "label"))
    assert labels == {lamp_step.pk: f"{LAMP} · 修复", hedge_step.pk: "绿篱 · 补种"}
    assert [reload(notice).about_label for notice in with_reason] == [f"{LAMP} · 修复", f"{LAMP} · 付款"]
    assert [REASON in reload(notice).values.values() for notice in with_reason] == [False, False]
    assert [reload(notice).about_label for notice in without_reason] == [f"{LAMP} · 修复", LAMP, DOOR, f"{LAMP} · 修复"]
    for notice in (*without_name, *of_gardens):
        assert (reload(notice).about_label, reload(notice).values) == (notice.about_label, notice.values)

    # Three duties and one review were renamed, and a second run finds nothing to do.
    replace_sealed_names(by=SEED)
    assert AuditEntry.objects.get(verb="registers.seal").details == {"count": 4}


def test_the_reasons_of_lapsed_duties_are_replaced_but_not_those_of_waivers_or_of_other_registers():
    works = build_works()
    for each in (works.lamp, works.hedge):
        remove_entry(entry=each, because=REASON, by=SEED)
        restore_entry(entry=each, by=SEED)
        remove_entry(entry=each, because=REASON, by=SEED)
    by_hand = Waiver.objects.create(duty=duty_of(works.door, "visited"), because="汛期停工", at=SEED.at, by_name="孙丽")

    seal_repairs()

    for each, reason in ((works.lamp, f"{LAMP} · 修复"), (works.hedge, REASON)):
        duty = duty_of(each, "mended")
        assert (duty.waiver.because, duty.former_waivers.get().because) == (reason, reason)
    assert reload(by_hand).because == "汛期停工"
