"""Save an annual return."""

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.domain.duties.late_changes import build_locked_refusal
from taizhang.domain.orgs.indicators.return_form import find_faults, load_return_form
from taizhang.domain.orgs.models import Organization
from taizhang.domain.reports.models import AnnualReturn
from taizhang.domain.reports.statistics.returns import ReturnSheet, find_holding_seal
from taizhang.kernel.errors import N_, Refused


@action
def save_annual_return(*, office: Organization, sheet: ReturnSheet, from_sheet: bool, by: Actor) -> AnnualReturn:
    """Save an office's annual return, replacing an earlier one of that year. Refuse contradictory numbers."""
    if sheet.office != office.code:
        raise Refused(
            N_("This return belongs to {other}, not to {office}."),
            N_("Choose that organisation first."),
            code="statistics.other-office",
            other=sheet.office,
            office=office.code,
        )
    names = {line.code: line.name for line in sheet.lines}
    numbers = {line.code: dict(line.numbers) for line in sheet.lines}
    for fault in find_faults(numbers):
        raise Refused(
            N_("{name}: “{column}” is {said}, but its parts add up to {wanted}."),
            N_("Complete the register or correct the sheet. Nothing was saved."),
            code="statistics.contradiction",
            name=names[fault.unit],
            column=load_return_form().columns[fault.column].name.zh,
            said=fault.reported,
            wanted=fault.wanted,
        )
    Organization.objects.select_for_update(no_key=True).get(pk=office.pk)
    if seal := find_holding_seal(AnnualReturn.objects.filter(organization=office, year=sheet.year).first()):
        raise build_locked_refusal(seal)
    values = {"numbers": numbers, "from_sheet": from_sheet, "kept_at": by.at}
    annual_return, _new = AnnualReturn.objects.update_or_create(
        organization=office, year=sheet.year, defaults={**values, "kept_by_id": by.person_id, "kept_by_name": by.name}
    )
    total = numbers[office.code].get("total", 0)
    note(Note("statistics.keep", annual_return, by, office.pk, label=str(sheet.year), details={"members": total}))
    return annual_return
