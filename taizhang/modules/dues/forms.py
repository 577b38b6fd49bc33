"""Forms of dues. They parse amounts as people type them, and the kernel and actions enforce the rules."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal, InvalidOperation
from typing import Any
from uuid import UUID

from django import forms
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.orgs.models import Person
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7
from taizhang.kernel.tables.values import read_percentage
from taizhang.modules.dues.calculation.amounts import MAX_AMOUNT, MAX_INCOME, parse_amount
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.calculation.bands import PAYER_LABELS, Band
from taizhang.modules.dues.calculation.months import list_months
from taizhang.modules.dues.calculation.payers import Payer
from taizhang.modules.dues.corrections import derive_correction_id
from taizhang.modules.dues.entries import (
    SOURCE,
    AssessmentEntry,
    ExpenseEntry,
    InterestEntry,
    OpeningEntry,
    RefundEntry,
    ReliefEntry,
    RemittanceEntry,
    VoluntaryEntry,
)
from taizhang.modules.dues.labels import describe_month
from taizhang.modules.dues.members import Member
from taizhang.modules.dues.models import CashEntry
from taizhang.web.orgs.forms import PersonField, PickedPerson
from taizhang.web.ui.forms import DayField, EntryForm, TextField
from taizhang.web.ui.pages import PageRequest

PAYER_CHOICES = [(str(kind), _(label)) for kind, label in PAYER_LABELS.items()]
NO_CHOICE = ("", "—")
PLACES_CHOICES = [(2, _("to the cent")), (1, _("to ten cents")), (0, _("to the yuan"))]
BASE_HELP = _(
    "The regular wage without income tax, the five social insurances, the housing fund, annuities, allowances for "
    "housing, travel, telephone, overtime, meals and heating, and irregular bonuses. For the retired, the basic "
    "pension without allowances. The base is not stored, and is not needed for fixed dues."
)
CHANGE_HELP = _("The new amount applies from this month. Dues normally stay the same for the whole year.")
RENEWAL_HELP = _("Only if the income changed within this year. Otherwise the year's amount applies from its start.")
RESTATEMENT_HELP = _("Choose a month only in a correction. If you leave the base empty, the amount stays as it is.")
SPARE_ROWS = 3  # The empty rows that the table of bands offers for new ones.


class MoneyField(forms.CharField):
    """A form field for an amount of yuan in any common notation, with the browser's autocompletion off."""

    def __init__(self, *, most: Decimal = MAX_AMOUNT, **options: Any) -> None:
        super().__init__(widget=forms.TextInput({"inputmode": "decimal", "autocomplete": "off"}), **options)
        self.most = most

    def to_python(self, value: Any) -> Any:
        """Return the amount, and None for an empty field."""
        text = super().to_python(value)
        try:
            return parse_amount(text, most=self.most) if text else None
        except Refused as refusal:
            raise forms.ValidationError(refusal.sentence(gettext), code=refusal.code) from None


class MonthField(forms.TypedChoiceField):
    """A form field for choosing a month from a list, which cleans to a date."""

    def __init__(self, **options: Any) -> None:
        super().__init__(coerce=date.fromisoformat, empty_value=None, **options)


class PaidThroughField(MonthField):
    """A form field for the last month whose dues were paid before they were recorded in this system."""

    def __init__(self, **options: Any) -> None:
        help_text = _("These months are not asked for again, and their money does not enter the branch's account here.")
        super().__init__(required=False, help_text=help_text, **options)

    def offer(self, year: int) -> None:
        """Set the field's choices to "nothing paid yet", followed by the months of `year`."""
        self.choices = list_paid_through(year)


class AssessmentForm(EntryForm):
    """The form that assesses one member's dues, showing only the fields that apply to the member."""

    entry_class = AssessmentEntry
    kind = forms.TypedChoiceField(choices=PAYER_CHOICES, coerce=Payer)
    income = MoneyField(most=MAX_INCOME, required=False, help_text=BASE_HELP)
    chosen = MoneyField(
        required=False, help_text=_("Only for a farmer, or for a member who wishes to pay more than the ceiling.")
    )
    paid_through = PaidThroughField()
    changed_on = MonthField(required=False, help_text=CHANGE_HELP)

    def __init__(self, data: Any, today: date, member: Member, *, is_renewal: bool, is_own: bool) -> None:
        super().__init__(data, initial={"kind": member.band.kind.value, "chosen": member.chosen} if member.band else {})
        paid_through: Any = self.fields["paid_through"]
        changed_on: Any = self.fields["changed_on"]
        paid_through.offer(today.year)
        offer_months(changed_on, date(today.year, 1, 1), today)
        if member.band is None:
            hidden = {"changed_on", "is_correction"}
        elif is_renewal:
            hidden = {"paid_through", "is_correction"}
            changed_on.choices = [NO_CHOICE, *changed_on.choices]
            changed_on.help_text = RENEWAL_HELP
        else:  # After a second assessment, a correction no longer reaches the first.
            hidden = {"paid_through"} if len(member.schedule.terms.amounts) > 1 else set()
            paid_through.choices = [NO_CHOICE, *paid_through.choices]
            paid_through.help_text = RESTATEMENT_HELP
            self.initial["changed_on"] = today.replace(day=1).isoformat()
            self.order_fields(["kind", "income", "chosen", "changed_on", "is_correction"])
        if is_own:  # Only the branch can say what it has received.
            hidden.add("paid_through")
        self.fields = {name: field for name, field in self.fields.items() if name not in hidden}


class BaseRowForm(forms.Form):
    """One member's row in the form that assesses the dues of a whole branch."""

    kind = forms.TypedChoiceField(
        label=_("Kind of payer"), choices=[NO_CHOICE, *PAYER_CHOICES], coerce=Payer, required=False
    )
    income = MoneyField(label=_("Base for dues, in yuan a month"), most=MAX_INCOME, required=False)


class BranchForm(forms.Form):
    """The form for the values shared by all members whose dues are assessed together."""

    kind = forms.TypedChoiceField(
        label=_("All others pay as"),
        choices=[NO_CHOICE, *PAYER_CHOICES],
        coerce=Payer,
        required=False,
        help_text=_("It applies to every row below in which you choose no other kind."),
    )
    chosen = MoneyField(
        label=_("Monthly amount of farmers, in yuan"),
        required=False,
        help_text=_("Without one, each keeps the present amount, or pays the lowest."),
    )
    paid_through = PaidThroughField(label=_("Up to which month are dues paid?"))

    def __init__(self, data: Any, today: date, *, has_first: bool) -> None:
        super().__init__(data)
        paid_through: Any = self.fields["paid_through"]
        # No answer is proposed: a wrong one would put the whole branch in arrears.
        paid_through.choices = [NO_CHOICE, *list_paid_through(today.year)]
        paid_through.required = True
        if not has_first:
            del self.fields["paid_through"]


class RollForm(forms.Form):
    """The form for the day on which a branch collected the ticked payments."""

    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    paid_on = DayField(label=_("Day of payment"))


class VoluntaryForm(EntryForm):
    """The form for a member's voluntary payment beyond the dues."""

    entry_class = VoluntaryEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    amount = MoneyField(help_text=_("1,000 yuan or more at one time go whole to the Central Committee."))


class RefundForm(EntryForm):
    """The form for a refund out of a member's credit."""

    entry_class = RefundEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    amount = MoneyField()


class ReliefForm(EntryForm):
    """The form for a request that a member pay less or no dues for some months."""

    entry_class = ReliefEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    first_month = MonthField()
    last_month = MonthField()
    amount = MoneyField(help_text=_("0 means that nothing is paid."))

    def __init__(self, data: Any, today: date, **options: Any) -> None:
        initial = {"first_month": today.replace(day=1).isoformat(), "last_month": date(today.year, 12, 1).isoformat()}
        super().__init__(data, initial=initial, **options)
        for name in initial:
            offer_months(self.fields[name], date(today.year - 1, 1, 1), date(today.year + 1, 12, 1))
        self.fields["because"].help_text = _("Give the reason in a few words, without medical details.")


class RemittanceForm(EntryForm):
    """The form for a remittance of dues to the committee above."""

    entry_class = RemittanceEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    amount = MoneyField()


class ReturnForm(RemittanceForm):
    """The form for dues that a committee returns to a lower organisation."""

    return_to = forms.ChoiceField(label=_("Return to"))

    def __init__(self, data: Any, receivers: Sequence[tuple[Any, str]], **options: Any) -> None:
        super().__init__(data, **options)
        field: Any = self.fields["return_to"]
        field.choices = [NO_CHOICE, *receivers]
        self.order_fields(["return_to"])


class ExpenseForm(EntryForm):
    """The form for an expense. It asks for a grant's recipient only if `names_recipient`.

    In a correction, it begins with the values of the `withdrawn` expense.
    """

    entry_class = ExpenseEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    purpose = forms.ChoiceField(choices=[NO_CHOICE, *((code, CashEntry.Kind(code).label) for code in PURPOSES)])
    amount = MoneyField()
    recipient = PersonField(
        required=False, help_text=_("Only for a grant. Only those who keep this account see the name.")
    )

    def __init__(self, data: Any, request: PageRequest, withdrawn: CashEntry | None, *, names_recipient: bool) -> None:
        super().__init__(data, initial=read_cash_entry(withdrawn) if withdrawn else {"dated_on": request.today})
        self.fields["decided_on"].help_text = _("Dues may be spent only after a collective decision.")
        recipient: Any = self.fields["recipient"]
        recipient.request = request
        if not names_recipient:
            del self.fields["recipient"]
        elif withdrawn and (person := withdrawn.recipient):
            recipient.known = {str(person.pk): person}
            recipient.choices = [(str(person.pk), person.name)]
            self.initial["recipient"] = PickedPerson(person.name, str(person.pk))

    def clean_recipient(self) -> UUID | None:
        """Return the ID of the chosen member."""
        person: Person | None = self.cleaned_data["recipient"]
        return person.pk if person else None


class InterestForm(EntryForm):
    """The form for the interest on a committee's account."""

    entry_class = InterestEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    amount = MoneyField()


class OpeningForm(EntryForm):
    """The form for a committee's opening balance."""

    entry_class = OpeningEntry
    id = forms.UUIDField(widget=forms.HiddenInput, initial=uuid7)
    replaces = forms.UUIDField(widget=forms.HiddenInput, required=False)
    amount = MoneyField(help_text=_("What the bank account and the till held before the first entry of that day."))


class TableForm(forms.Form):
    """The form for a new table of dues rates: its first month, its source document and its rounding."""

    starts_on = MonthField(label=_("First month of these bands"))
    source = TextField(SOURCE, label=_(SOURCE.label))
    places = forms.TypedChoiceField(label=_("Amounts are rounded half up"), choices=PLACES_CHOICES, coerce=int)

    def __init__(self, data: Any, today: date, **options: Any) -> None:
        super().__init__(data, **options)
        offer_months(self.fields["starts_on"], date(today.year, 1, 1), date(today.year + 1, 12, 1))


class BandForm(forms.Form):
    """The form for one band (income bracket) in a table of dues rates. A row without a kind of payer is ignored."""

    kind = forms.TypedChoiceField(
        label=_("Kind of payer"), choices=[NO_CHOICE, *PAYER_CHOICES], coerce=Payer, required=False
    )
    up_to = MoneyField(label=_("Income up to, in yuan"), most=MAX_INCOME, required=False)
    percent = forms.CharField(label=_("Rate, in %"), max_length=8, required=False)
    amount = MoneyField(label=_("Fixed amount, in yuan"), most=MAX_INCOME, required=False)
    most = MoneyField(label=_("Highest amount, in yuan"), most=MAX_INCOME, required=False)
    clause = forms.CharField(label=_("Clause"), max_length=20, required=False)

    def clean_percent(self) -> Decimal | None:
        """Parse the rate, which may be typed with or without a percent sign."""
        try:
            return read_percentage(self.cleaned_data["percent"])
        except ValueError, InvalidOperation:
            raise forms.ValidationError(gettext("Enter the rate in digits, such as 1.5."), code="invalid") from None

    @property
    def band(self) -> Band | None:
        """The cleaned row as a `Band`, or None if it has no kind of payer."""
        return Band(**self.cleaned_data) if self.cleaned_data.get("kind") else None


def read_cash_entry(cash_entry: CashEntry) -> dict[str, Any]:
    """Return the initial data of the form that corrects an expense or interest, without the recipient."""
    names = ("amount", "dated_on", "decided_on", "voucher")
    values = {name: getattr(cash_entry, name) for name in names}
    return {"id": derive_correction_id(cash_entry), "purpose": cash_entry.kind, **values}


def list_paid_through(year: int) -> list[tuple[str, str]]:
    """List the choices for the last paid month: "nothing paid yet", followed by the months of `year`."""
    months = [(month.isoformat(), describe_month(month)) for month in list_months(date(year, 1, 1), date(year, 12, 1))]
    return [(date(year - 1, 12, 1).isoformat(), gettext("Nothing is paid for this year yet")), *months]


def offer_months(field: Any, first: date, last: date) -> None:
    """Set the choices of `field` to the months from `first` to `last`."""
    field.choices = [(month.isoformat(), describe_month(month)) for month in list_months(first, last)]


def build_band_forms(data: Any, bands: Sequence[Band]) -> list[BandForm]:
    """Build a form for each existing band (income bracket) of dues, plus a few empty forms for new bands."""
    rows: list[dict[str, str]] = [*(band.dump() for band in bands), *([{}] * SPARE_ROWS)]
    return [BandForm(data, prefix=f"band{number}", initial=row) for number, row in enumerate(rows)]
