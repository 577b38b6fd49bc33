from datetime import timedelta

from taizhang.domain.audit.actions import Note, action, note
from taizhang.domain.points.award import Source
from taizhang.modules.honours.models import Honour

from taizhang.domain.duties.actions.decisions import Decided, from_decisions
from taizhang.domain.duties.actions.fulfil import Claimed, fulfil
from taizhang.domain.orgs.names import reviewer_of
from taizhang.domain.orgs.secrets import seal
from taizhang.domain.points.actions.post import Award, post
from taizhang.domain.reviews.actions.submit import submit
from taizhang.kernel.errors import Refused, _


@action
def give(*, id, organization, title, phone="", on, by):
    if Honour.objects.filter(title=title).exists():
        raise Refused(_("This honour was given before."), _("Choose another."), code="honours.twice")
    honour = Honour.objects.create(id=id, organization=organization, title=title, given_on=on, phone=seal(phone))
    reviewer = reviewer_of(organization.pk, on)
    submit(subject_kind="honour", subject_id=id, organization_id=organization.pk, reviewer_id=reviewer, by=by)
    (duty,) = from_decisions(decisions=[Decided(id, organization.pk, title, None, on, on + timedelta(days=9))], by=by)
    fulfil(claims=[Claimed(duty.pk, 1, "honour", id, on, by.at)], by=by)
    source = Source(id, organization.pk, ("L05",), on, kind="honour")
    post(awards=[Award(organization.pk, None, "L05", "honour", "bonus", 3, source)], by=by)
    note(Note("honours.give", honour, by, organization.pk))
    return honour
