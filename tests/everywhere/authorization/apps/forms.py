"""Switches of the policy page, the register of forms, filling them, the meter, and saying that one is here."""

from datetime import date, timedelta
from typing import Any

from taizhang.domain.forms.models import Answer, CollectionForm, Sending
from taizhang.domain.orgs.models import Organization
from taizhang.domain.switches.models import LegalBasis
from taizhang.kernel.ids import uuid7
from taizhang.web.records.views.drafts import SIGNER
from tests.everywhere.authorization import nouns
from tests.everywhere.authorization.matrix import rows
from tests.everywhere.authorization.world import DAY, MOMENT, World

LAST = date(2018, 12, 31)


def switch(_world: World, _at: Organization) -> dict[str, Any]:
    """A switch that exists."""
    return {"code": "ranking"}


def basis(world: World, _at: Organization) -> dict[str, Any]:
    """A switch that is on."""
    return {"key": _basis(world, "ranking").pk}


def form(world: World, at: Organization) -> dict[str, Any]:
    """A registered form that an organisation owns."""
    return {"key": _form(world, at).pk}


def registered(world: World, _at: Organization) -> dict[str, Any]:
    """A form of the district's register."""
    return {"key": _form(world, world.cast.district).pk}


def answer(world: World, at: Organization) -> dict[str, Any]:
    """What an organisation was asked, and nobody else."""
    return {"key": _answer(world, at).pk}


def sending(world: World, at: Organization) -> dict[str, Any]:
    """The sending by which it was asked."""
    return {"key": _answer(world, at).sending_id}


def own_sending(world: World, at: Organization) -> dict[str, Any]:
    """A sending of a form that an organisation owns."""
    return {"key": world.once("own_sending", at, lambda: _asked(_form(world, at), at)).sending_id}


def draft(world: World, at: Organization) -> dict[str, Any]:
    """A gathering that somebody of the place is recording, while self check-in is on."""
    _basis(world, "check-in")
    return nouns.draft(world, at)


def token(world: World, at: Organization) -> dict[str, Any]:
    """The code of such a gathering."""
    return {"token": SIGNER.sign(str(draft(world, at)["key"]))}


def _basis(world: World, code: str) -> LegalBasis:
    values = {
        "number": "1",
        "title": "通知",
        "issuer": "区委",
        "because": "试点",
        "set_by_name": "某",
        "set_at": MOMENT,
    }
    days = {"starts_on": DAY, "ends_on": DAY + timedelta(days=30)}
    return world.once(code, world.cast.district, lambda: LegalBasis.objects.create(switch=code, **values, **days))


def _form(world: World, at: Organization) -> CollectionForm:
    values = {"title": "表", "purpose": "用途", "document": "文件", "clause": "第一条", "frequency": "once"}
    more = {"kinds": ["branch"], "categories": ["A"], "expires_on": LAST, "drafted_by_name": "某", "drafted_at": MOMENT}
    whole = {**values, **more, "registered_at": MOMENT, "registered_by_name": "某"}
    return world.once("form", at, lambda: CollectionForm.objects.create(organization=at, **whole))


def _answer(world: World, at: Organization) -> Answer:
    return world.once("answer", at, lambda: _asked(_form(world, world.cast.district), at))


def _asked(form: CollectionForm, at: Organization) -> Answer:
    values = {"due_on": LAST, "organizations": 1, "seconds_each": 60, "sent_by_name": "某", "sent_at": MOMENT}
    sent = Sending.objects.create(form=form, period=f"2018-W{Sending.objects.count() + 1:02d}", **values)
    return Answer.objects.create(sending=sent, organization=at)


rows("policies.view", "settings?view=policies")
rows("policies.view", "policies:switch", keys=switch, over="whole")
rows("policies.set", "policies:ending", keys=basis, over="whole")

rows("forms.view", "api:form_answers")
rows("forms.view", "form", keys=registered, over="whole")
rows("forms.issue", "form_removal", "form_registration", "form_withdrawal", "form_sending", "form_revision", keys=form)
rows("forms.view", "form_answers", "form_summary", keys=sending)
rows("forms.issue", "form_sending_undoing", "form_reopening", "form_totals", keys=own_sending)
rows("forms.fill", "form_answer", "form_answer_draft", keys=answer)
rows("forms.view", "form_copy", "form_copy_file", "api:form_copy", keys=answer)
rows("forms.view", "api:form_copy_file", keys=answer, body=lambda _at: {"id": str(uuid7())}, json=True)
rows("forms.view", "api:form_summary", keys=sending, body=lambda _at: {"id": str(uuid7())}, json=True)
rows("forms.fill", "api:form_submission", keys=answer, body=lambda _at: {"id": str(uuid7()), "values": {}}, json=True)

rows("burden.view", "filling:list?view=burden", "filling:list?view=issuers")
rows("burden.view", "burden_organization", keys=nouns.code)

rows("nobody", "records:check_in_code", keys=draft)  # of somebody else's draft
rows("signed-in", "records:check_in", keys=token)
