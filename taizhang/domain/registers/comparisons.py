"""Check the stored definitions and outlooks of registers. `tracking.py` covers all other rows."""

from collections.abc import Iterator
from hashlib import sha256

from django.conf import settings
from django.utils import timezone

from taizhang.core.comparisons import compare_parts, last_recorded_details, register_comparison
from taizhang.core.discrepancy import Discrepancy
from taizhang.domain.registers.calculation.states import iterate_states
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.turns.outlook import find_outlook
from taizhang.domain.registers.turns.stored_outlooks import read_outlooks, select_stored_outlooks
from taizhang.kernel.errors import N_


@register_comparison("registers")
def compare_definitions() -> Iterator[Discrepancy]:
    """Yield a discrepancy for each register definition that has changed since it was published."""
    for register in Register.objects.order_by("pk").annotate(recorded=last_recorded_details("registers.publish")):
        recorded = register.recorded or {}  # type: ignore[attr-defined]  # annotated
        parts = [
            (N_("SHA-256 of the content"), sha256(register.text.encode()).hexdigest(), register.sha256),
            (N_("SHA-256"), register.sha256, recorded.get("sha256", register.sha256)),
        ]
        yield from compare_parts(N_("register definition"), register, register.pk, parts)


@register_comparison("outlooks")
def compare_outlooks() -> Iterator[Discrepancy]:
    """Yield a discrepancy for each light or day that today's lists read, and that differs from the calculated one."""
    today = settings.TODAY or timezone.localdate()
    stored = select_stored_outlooks(set(Register.objects.values_list("code", flat=True)), today)
    entries = Entry.objects.filter(pk__in=stored.values("entry"))
    outlooks = read_outlooks(entries, stored)
    for state in iterate_states(entries, today):
        entry = state.entry
        outlook = outlooks[entry.pk]
        calculated = find_outlook(state)
        parts = [
            (N_("Light"), outlook.light, calculated.light),
            (N_("Next deadline"), outlook.due_on, calculated.due_on),
            (N_("End of the waiting time"), outlook.possible_on, calculated.possible_on),
        ]
        yield from compare_parts(N_("register entry"), f"{entry.register_code} {entry.number}", entry.pk, parts)
