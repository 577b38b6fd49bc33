"""Tell whether a step with an `owner` was recorded by that office, or on its behalf."""

from taizhang.domain.access.models import Grant
from taizhang.domain.registers.definitions.steps import StepDefinition
from taizhang.domain.registers.models import StepTaken


def is_recorded_by_owner(step: StepDefinition, taken: StepTaken) -> bool:
    """Check whether a step counts because its office recorded it, without a second person."""
    return bool(step.owner and taken.confirmed and taken.confirmed_for_id and not taken.confirmed_by_name)


def is_recorded_for_owner(step: StepDefinition, taken: StepTaken) -> bool:
    """Check whether a step counts although nobody of its office recorded or confirmed it.

    Imports and earlier versions store no office with a step, so the posts of its author decide.
    """
    if not (step.owner and taken.by_person_id) or step.review or taken.confirmed_for_id or taken.before_start:
        return False
    posts = Grant.objects.filter(person=taken.by_person_id, organization__placements__kind__in=step.owner.levels)
    return not posts.exists()
