"""Ask for the day of reception in the form of a receipt."""

from django.utils.translation import gettext

from taizhang.domain.procedures.transfers.shapes import find_shape
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.web.registers.entries.step_forms import StepForm


def ask_for_reception(form: StepForm, definition: RegisterDefinition) -> None:
    """Require the day of reception; in a version without a field for it, it is the day of the step."""
    shape = find_shape(definition)
    if shape is None or form.step.code != shape.receipt.code:
        return
    day = form[form.sections[0].name("on")]
    if shape.received_on in form.fields:
        day.label = gettext("Day on which the receipt came")
        day = form[shape.received_on]
        day.field.required = not form.is_bound or day.html_name in form.data
    else:
        day.label = gettext("Received on")
    day.help_text = gettext("The day on the receipt. From that day on, the member no longer belongs to this branch.")
