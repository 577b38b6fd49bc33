"""Select the duties that a score counts, and say what each earns by its outcome."""

from django.db.models import Q

from taizhang.domain.assessments.facts.table import FactQuery
from taizhang.domain.duties.models import Duty, DutyQuerySet, due_or_met, held_in_grace, met, waived
from taizhang.domain.duties.outcomes import earns_credit, earns_full_credit
from taizhang.kernel.periods import Period


def find_issued(asked: FactQuery) -> DutyQuerySet:
    """Find the duties of requirements that are due in the year, in all organisations."""
    duties = Duty.objects.filter(standard__isnull=False).in_period(Period.of_year(asked.year))
    return duties.filter(asked.cutoff.admits("issued_at__date")) if asked.cutoff else duties


def find_owed(asked: FactQuery) -> DutyQuerySet:
    """Find those that are not waived."""
    duties = find_issued(asked).filter(~counts_as_waived(asked))
    return duties.filter(due_or_met(asked.on)) if asked.live else duties


def counts_as_waived(asked: FactQuery) -> Q:
    """Return the condition that a duty is waived, in time for the assessment if there is one."""
    return waived(asked.on) & asked.cutoff.admits_waiver() if asked.cutoff else waived(asked.on)


def is_admitted(asked: FactQuery) -> Q:
    """Return the condition that what met a duty came in time for the assessment, if there is one."""
    return asked.cutoff.admits_fulfilment() if asked.cutoff else Q()


def build_credit_filters(asked: FactQuery) -> dict[str, Q]:
    """Build the condition of each column of a layer that counts met duties."""
    conditions = {"met": met, "on_time": held_in_grace, "shown": earns_credit, "recorded": earns_full_credit}
    return {column: build(asked.on) & is_admitted(asked) for column, build in conditions.items()}
