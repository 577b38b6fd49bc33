"""Forms that change organisations, the fields that choose people, and the page that shows a form."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

from django import forms
from django.db import transaction
from django.db.models import QuerySet
from django.http import HttpResponse
from django.urls import reverse_lazy
from django.utils.datastructures import MultiValueDict
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrOrPromise

from taizhang.core.language import join_sentences
from taizhang.core.reasons import GENERAL_REASON
from taizhang.core.safeguards.doubts import Doubt, collect_doubts
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.inputs import CODE, FULL_NAME, GROUP_NAME, OFFICE_NAME, SHORT_NAME, OrganizationDetails
from taizhang.domain.orgs.kind_rules import KIND_RULES
from taizhang.domain.orgs.kinds import Category, Kind, PostKind
from taizhang.domain.orgs.models import Organization, Person, Placement
from taizhang.domain.orgs.models.placement import MOST_TERM_YEARS, UnitSituation
from taizhang.domain.orgs.people.namesakes import distinct_names
from taizhang.domain.orgs.tree.free_codes import suggest_code
from taizhang.kernel.errors import Refused
from taizhang.kernel.text.names import DOT
from taizhang.web.orgs.lookups import find_organization_in_reach, find_person_in_reach, suggest_people_in_reach
from taizhang.web.ui.forms import DayField, EntryForm, add_refusal, build_input_field
from taizhang.web.ui.http import refusal_sentence, see_other, show_message
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import render_form

PREVIEW = "preview"  # The name of the button that previews a change without making it.

# The form field at which a refusal is shown, by the prefix of its code.
ERROR_FIELDS = (
    ("orgs.reason", "because"),
    ("orgs.code", "code"),
    ("orgs.name", "name"),
    ("orgs.no-name", "name"),
    ("orgs.address", "address"),
    ("orgs.id-", "id_number"),
    ("identity.phone", "phone"),
    ("identity.fictional_phone", "phone"),
    ("identity.credit_code", "credit_code"),
    ("identity.", "id_number"),
    ("orgs.group-name", "name"),
    ("orgs.committee-full", "kind"),
    ("orgs.no-such-post", "kind"),
    ("orgs.cycle", "under"),
    ("orgs.kind-under", "under"),
    ("orgs.merge-self", "into"),
    ("orgs.belongs-there", "to"),
    ("orgs.takes-no-members", "to"),
    ("assessments.locked-tree", "on"),
)
Choices = list[tuple[str, str]]
SITUATIONS = (
    (UnitSituation.AS_SUPERIOR.value, _("same as the organisation above")),
    (UnitSituation.LEGAL_PERSON.value, _("in a unit with legal personality")),
    (UnitSituation.JOINT.value, _("a joint branch of several units")),
)


@dataclass(frozen=True, slots=True)
class FormPage:
    """The texts of a form page for an action, and the callbacks for its submission.

    `act` performs the action and returns the success message. `describe_preview` returns the preview message.
    """

    title: str
    lead: str
    button: str
    back: str
    act: Callable[[dict[str, Any]], str]
    describe_preview: Callable[[dict[str, Any]], str] | None = None
    trail: Sequence[tuple[str, str | None]] = ()
    danger: bool = False
    groups: Sequence[tuple[StrOrPromise, Sequence[str]]] = ()
    then: Callable[[], str] | None = None  # Returns the URL to redirect to afterwards, instead of `back`.
    more: Mapping[str, Any] | None = None  # Further context for the template.
    template: str = "orgs/form.html"


def handle_form(request: PageRequest, form: forms.Form, sheet: FormPage) -> HttpResponse:
    """Show, preview or submit `form` on the page that `sheet` describes.

    A refusal is shown on the form, with all input kept.
    """
    preview = ""
    if request.method == "POST" and form.is_valid():
        try:
            if PREVIEW in request.POST:
                preview = _rehearse(sheet, form.cleaned_data)
            else:
                show_message(request, sheet.act(form.cleaned_data))
                return see_other(sheet.then() if sheet.then else sheet.back)
        except Refused as refusal:
            add_refusal(form, refusal, _field_of_error(refusal, form))
    context = {"sheet": sheet, "foretold": preview, "groups": _group_fields(form, sheet), **(sheet.more or {})}
    return render_form(request, sheet.template, form, context)


def clean_with(form: forms.Form, field: str, find: Callable[[str], Any]) -> Any:
    """Return `find` applied to the form's `field`, turning a `Refused` into a `ValidationError`."""
    try:
        return find(form.cleaned_data[field])
    except Refused as refusal:
        raise forms.ValidationError(refusal_sentence(refusal)) from None


def _rehearse(form_page: FormPage, form_data: dict[str, Any]) -> str:
    """Run a form's action in a transaction that is rolled back, and return the preview message with any warnings.

    A refusal by the action is thus raised during the preview.
    """
    preview = form_page.describe_preview(form_data) if form_page.describe_preview else ""
    with transaction.atomic(), collect_doubts() as doubts:
        form_page.act(form_data)
        transaction.set_rollback(True)
    return join_sentences(preview, *map(refusal_sentence, doubts)) or gettext("No problems found. You can go ahead.")


def _field_of_error(refusal: Refused, form: forms.Form) -> str | None:
    """Return the name of the form field at which to show `refusal`, or None for the whole form.

    A refusal about a date is shown at the field that contains that date.
    """
    if refusal.code in ("orgs.day", "orgs.before-birth") or (isinstance(refusal, Doubt) and "day" in refusal.values):
        return next((name for name, value in form.cleaned_data.items() if value == refusal.values["day"]), None)
    return next((name for start, name in ERROR_FIELDS if refusal.code.startswith(start) and name in form.fields), None)


def _group_fields(form: forms.Form, form_page: FormPage) -> list[tuple[StrOrPromise, list[forms.BoundField]]]:
    """Group the form's fields by `form_page.groups`, or put all in one group if there are none."""
    if not form_page.groups:
        return [("", list(form))]
    return [(legend, [form[name] for name in names if name in form.fields]) for legend, names in form_page.groups]


class PickedPerson(NamedTuple):
    """The input of a person field: the text typed, and the identifier of the suggestion selected."""

    words: str = ""
    key: str = ""


class PersonInput(forms.TextInput):
    """A text input with suggested people below it.

    The text and the chosen person's ID are submitted under one name, with the ID last.
    """

    input_type = "person"  # The type by which kit/control.html renders it.

    def __init__(self, attrs: dict[str, Any] | None = None) -> None:
        scripted = {"hx-get": reverse_lazy("person_choices"), "hx-trigger": "input changed delay:200ms"}
        super().__init__({**scripted, "autocomplete": "off", **(attrs or {})})

    def value_from_datadict(self, data: Mapping[str, Any], files: Any, name: str) -> PickedPerson:
        """Read the typed text and the chosen person's ID. An API client may send just one of them."""
        values = data.getlist(name) if isinstance(data, MultiValueDict) else [data.get(name, "")]
        keys = [text for text in values if _is_key(text)]
        return PickedPerson(next((text.strip() for text in values if not _is_key(text)), ""), keys[-1] if keys else "")


class PersonField(forms.Field):
    """A form field for choosing a member whom the user may see, or one of the people in `known`.

    The form must set the field's `request`.
    """

    widget = PersonInput
    request: PageRequest
    known: Mapping[str, Person] = {}

    def __init__(self, **more: Any) -> None:
        super().__init__(**{"help_text": _("Enter a name, pinyin or initials, then choose from the list."), **more})
        self.choices: list[tuple[str, str]] = []

    def clean(self, value: PickedPerson) -> Person | None:
        """Return the chosen person. If the text is ambiguous, fill `choices` with suggestions and fail."""
        query = value.key or value.words
        if not query:
            return super().clean(None)  # type: ignore[no-any-return]  # says that it is required
        if query in self.known:
            return self.known[query]
        try:
            person = find_person_in_reach(self.request, query, Permission.PEOPLE_VIEW)
        except Refused as refusal:
            name, _dot, _code = value.words.rpartition(DOT)
            offered = (
                suggest_people_in_reach(self.request, text, Permission.PEOPLE_VIEW) for text in (value.words, name)
            )
            self.choices = next(filter(None, offered), [])
            raise forms.ValidationError(refusal_sentence(refusal)) from None
        self.choices = [(str(person.pk), person.name)]
        return person


class PersonChoice(forms.ModelChoiceField):  # type: ignore[type-arg]
    """A drop-down field for choosing among a few people, whose labels distinguish namesakes."""

    names: Mapping[UUID, str] = {}

    def __init__(self, **more: Any) -> None:
        super().__init__(Person.objects.none(), **more)

    def offer(self, people: QuerySet[Person]) -> None:
        """Set the `people` who can be chosen in this field."""
        self.names = distinct_names(people)
        self.queryset = people

    def label_from_instance(self, obj: Person) -> str:
        """Return a person's label in the drop-down, with a suffix if they have a namesake."""
        return self.names.get(obj.pk, obj.name)


def _is_key(text: str) -> bool:
    try:
        return bool(UUID(text))
    except ValueError:
        return False


def suggestion_input(address: str, name: str) -> forms.TextInput:
    """Create a text input that loads suggestions from the URL named `address` into the list `name`.

    Without JavaScript, the user types the code.
    """
    attrs = {
        "list": name,
        "hx-get": reverse_lazy(address),
        "hx-trigger": "input changed delay:200ms",
        "hx-target": f"#{name}",
        "autocomplete": "off",
    }
    return forms.TextInput(attrs)


class OrganizationField(forms.CharField):
    """A text field for an organisation's code, name or pinyin, with suggestions."""

    def __init__(self, **more: Any) -> None:
        super().__init__(
            max_length=200, widget=suggestion_input("organization_choices", "organization-choices"), **more
        )


class DatedForm(forms.Form):
    """The base form for changing an organisation, with an effective date and a reason."""

    on = DayField(label=_("Start date"))
    because = build_input_field(GENERAL_REASON)

    def __init__(self, data: Any, request: PageRequest, place: Placement, **more: Any) -> None:
        initial = {"on": request.on, **more.pop("initial", {})}
        super().__init__(data, initial=initial, **more)
        self.request = request
        self.place = place
        self.order_fields([name for name in self.fields if name not in ("on", "because")] + ["on", "because"])

    def organization(self, field: str) -> Organization:
        """Return the organisation in a field, which the user must be able to edit."""
        organization: Organization = clean_with(
            self, field, lambda words: find_organization_in_reach(self.request, words, Permission.ORGS_EDIT)
        )
        return organization


class RenamingForm(DatedForm):
    name = build_input_field(FULL_NAME)
    short_name = build_input_field(SHORT_NAME)


class KindForm(DatedForm):
    """The form for changing an organisation's kind or category."""

    kind = forms.ChoiceField(label=_("Kind"), choices=Kind.choices)
    category = forms.ChoiceField(label=_("Category"), choices=Category.choices)


class MoveForm(DatedForm):
    """The form for moving an organisation under another parent."""

    under = OrganizationField(label=_("Parent organisation"), help_text=_("Enter the code, name or pinyin initials."))

    def clean_under(self) -> Organization:
        return self.organization("under")


class MergerForm(DatedForm):
    into = OrganizationField(
        label=_("Organisation to merge into"),
        help_text=_("Enter the code, name or pinyin initials."),
    )

    def clean_into(self) -> Organization:
        return self.organization("into")


class FoundingForm(forms.Form):
    """The form for creating an organisation directly under another."""

    id = forms.UUIDField(widget=forms.HiddenInput)
    code = build_input_field(CODE, help_text=_("Use letters, digits and hyphens. You cannot change it later."))
    name = build_input_field(FULL_NAME)
    short_name = build_input_field(SHORT_NAME)
    kind = forms.ChoiceField(label=_("Kind"))
    category = forms.ChoiceField(label=_("Category"), choices=Category.choices)
    founded_on = DayField(label=_("Founded on"))
    because = build_input_field(GENERAL_REASON, required=False)

    def __init__(self, data: Any, *, under: Placement | None, **more: Any) -> None:
        super().__init__(data, **more)
        self.initial["code"] = suggest_code(under.organization if under else None)
        above = Kind(under.kind) if under else None
        kinds = [kind for kind, form in KIND_RULES.items() if (above in form.under if above else not form.under)]
        self.fields["kind"].choices = [(kind.value, kind.label) for kind in kinds]  # type: ignore[attr-defined]


class SplitForm(DatedForm):
    """The form for splitting off a new organisation, with the members who move to it."""

    id = forms.UUIDField(widget=forms.HiddenInput)
    code = build_input_field(CODE, label=_("Code of the new organisation"))
    name = build_input_field(FULL_NAME, label=_("Full name of the new organisation"))
    short_name = build_input_field(SHORT_NAME)
    people = forms.MultipleChoiceField(
        label=_("Members to transfer to the new organisation"), widget=forms.CheckboxSelectMultiple
    )

    def __init__(self, data: Any, request: PageRequest, place: Placement, *, members: Choices, **more: Any) -> None:
        super().__init__(data, request, place, **more)
        self.initial["code"] = suggest_code(place.parent)
        self.fields["people"].choices = members  # type: ignore[attr-defined]


class DescriptionForm(EntryForm):
    """The form for an organisation's contact, unit and term details."""

    entry_class = OrganizationDetails
    unit_situation = forms.ChoiceField(choices=[("", "—"), *SITUATIONS], required=False)
    elected_on = DayField(required=False, help_text=_("The term of office starts on this day."))
    term_years = forms.IntegerField(
        required=False,
        min_value=1,
        max_value=MOST_TERM_YEARS,
        help_text=_(
            "Leave it empty for the usual term: five years for committees, villages and communities, else three."
        ),
    )


class PostForm(forms.Form):
    """The form for appointing a person to a post."""

    person = PersonField(label=_("Person to appoint"))
    kind = forms.ChoiceField(label=_("Post"))
    on = DayField(label=_("Start date"))

    def __init__(self, data: Any, request: PageRequest, place: Placement, **more: Any) -> None:
        super().__init__(data, initial={"on": request.on}, **more)
        self.fields["person"].request = request  # type: ignore[attr-defined]
        posts = KIND_RULES[Kind(place.kind)].posts
        self.fields["kind"].choices = [(post.value, post.label) for post in posts]  # type: ignore[attr-defined]

    def clean_kind(self) -> PostKind:
        return PostKind(self.cleaned_data["kind"])


class EndForm(forms.Form):
    """The form for the date from which a post, group or office no longer exists."""

    on = DayField(label=_("Start date"))


class GroupForm(forms.Form):
    """The form for creating a Party group, with an optional leader."""

    name = build_input_field(GROUP_NAME)
    leader = forms.ChoiceField(label=_("Group leader"), required=False)
    on = DayField(label=_("Start date"))

    def __init__(self, data: Any, *, members: Choices, **more: Any) -> None:
        super().__init__(data, **more)
        self.fields["leader"].choices = [("", "—"), *members]  # type: ignore[attr-defined]


class GroupMembersForm(forms.Form):
    """The form for choosing the members of a Party group."""

    people = forms.MultipleChoiceField(label=_("Add to this group"), widget=forms.CheckboxSelectMultiple, required=True)

    def __init__(self, data: Any, *, members: Choices, **more: Any) -> None:
        super().__init__(data, **more)
        self.fields["people"].choices = members  # type: ignore[attr-defined]

    def clean_people(self) -> list[UUID]:
        return [UUID(key) for key in self.cleaned_data["people"]]


class OfficeForm(forms.Form):
    """The form for opening a Party-building office."""

    name = build_input_field(OFFICE_NAME)
    on = DayField(label=_("Start date"))
