"""Say how long the notices of an assessment wait for an act."""

from django.db.models import Q

from taizhang.domain.access.roles import Permission
from taizhang.domain.assessments.models import Objection, Override, Result, Stage
from taizhang.domain.notices.kinds import Kind
from taizhang.domain.notices.waiting import Recipient, is_about, listed_while


@listed_while(Kind.SCORE_PREVIEW)
def _is_open_to_objections(recipient: Recipient) -> Q:
    results = Result.objects.filter(assessment__stage=Stage.PREVIEW, assessment__objections_until__gte=recipient.on)
    return is_about(results.filter(organization__in=recipient.find_reached(Permission.SCORES_OBJECT)))


@listed_while(Kind.OBJECTION_RAISED)
def _awaits_answer(recipient: Recipient) -> Q:
    offices = recipient.find_reached(Permission.SCORES_ANSWER)
    return is_about(Objection.objects.waiting().filter(assessment__organization__in=offices))


@listed_while(Kind.DEVIATION_PROPOSED)
def _awaits_second_person(recipient: Recipient) -> Q:
    offices = recipient.find_reached(Permission.SCORES_DECIDE)
    return is_about(Override.objects.waiting().filter(assessment__organization__in=offices))
