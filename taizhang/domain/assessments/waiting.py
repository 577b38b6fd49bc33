"""Conditions for how long an assessment's notices stay listed, and for who may decide about an organisation."""

from datetime import date
from uuid import UUID

from django.db.models import Exists, OuterRef, Q

from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import Override, Result, Stage
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.waiting import Recipient, is_about, listed_while
from taizhang.domain.orgs.models import Membership, Post


@listed_while(Kind.SCORE_PREVIEW)
def _is_open_to_objections(recipient: Recipient) -> Q:
    results = Result.objects.filter(assessment__stage=Stage.PREVIEW, assessment__objections_until__gte=recipient.on)
    return is_about(results.filter(organization__in=recipient.find_reached(Permission.SCORES_OBJECT)))


@listed_while(Kind.DEVIATION_RETURNED)
def _can_be_proposed_again(recipient: Recipient) -> Q:
    returned = Override.objects.not_replaced().in_stage().exclude(rejected_at=None)
    return is_about(returned.filter(assessment__organization__in=recipient.find_reached(Permission.SCORES_DECIDE)))


def is_outsider(person_id: UUID, on: date) -> Q:
    """Build the condition that a person is neither a member of a row's organisation nor holds a post there.

    `require_outsider` makes the same check in actions.
    """
    own = Q(person=person_id, organization=OuterRef("organization"))
    memberships = Membership.objects.on(on).filter(own)
    posts = Post.objects.on(on).filter(own)
    return Q(~Exists(memberships), ~Exists(posts))
