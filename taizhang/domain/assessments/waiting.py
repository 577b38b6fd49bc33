"""Say how long the notices of an assessment wait for an act."""

from django.db.models import Exists, OuterRef, Q

from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import Objection, Override, Result, Stage
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.waiting import Recipient, is_about, listed_while
from taizhang.domain.orgs.models import Membership, Post


@listed_while(Kind.SCORE_PREVIEW)
def _is_open_to_objections(recipient: Recipient) -> Q:
    results = Result.objects.filter(assessment__stage=Stage.PREVIEW, assessment__objections_until__gte=recipient.on)
    return is_about(results.filter(organization__in=recipient.find_reached(Permission.SCORES_OBJECT)))


@listed_while(Kind.OBJECTION_RAISED)
def _awaits_answer(recipient: Recipient) -> Q:
    offices = recipient.find_reached(Permission.SCORES_ANSWER)
    return is_about(Objection.objects.waiting().filter(_is_outsider(recipient), assessment__organization__in=offices))


@listed_while(Kind.DEVIATION_PROPOSED)
def _awaits_second_person(recipient: Recipient) -> Q:
    offices = recipient.find_reached(Permission.SCORES_DECIDE)
    return is_about(Override.objects.waiting().filter(_is_outsider(recipient), assessment__organization__in=offices))


def _is_outsider(recipient: Recipient) -> Q:
    """Build the condition that the user may decide about the organisation of a row, as `require_outsider` checks."""
    own = Q(person=recipient.person_id, organization=OuterRef("organization"))
    memberships = Membership.objects.on(recipient.on).filter(own)
    posts = Post.objects.on(recipient.on).filter(own)
    return Q(~Exists(memberships), ~Exists(posts))
