"""The forms in which a peer answers the questions about a record, and the district office gives its verdict."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from taizhang.domain.cases.models import BatchAnswer, Verdict
from taizhang.domain.second_looks.actions.peer_review import MAX_REMARK_LENGTH
from taizhang.web.ui.periods import PeriodField

YES_NO = [("1", _("Yes")), ("0", _("No"))]
QUESTIONS = {
    "clear": _("Are the topics and content clear?"),
    "concrete": _("Are the decisions specific and practical?"),
    "genuine": _("Is this a genuine record of this gathering, not standard text?"),
}


class YesNo(forms.TypedChoiceField):
    """A pair of radio buttons for yes or no, with neither preselected."""

    def __init__(self, label: Any) -> None:
        super().__init__(
            label=label, choices=YES_NO, coerce=lambda value: value == "1", widget=forms.RadioSelect, empty_value=None
        )


class ReadingForm(forms.Form):
    """The form in which a peer answers three questions about a sampled record, with an optional remark."""

    clear = YesNo(QUESTIONS["clear"])
    concrete = YesNo(QUESTIONS["concrete"])
    genuine = YesNo(QUESTIONS["genuine"])
    remark = forms.CharField(
        label=_("Comment for the branch"),
        max_length=MAX_REMARK_LENGTH,
        required=False,
        widget=forms.Textarea({"rows": 2}),
    )


class VerdictForm(forms.Form):
    """The form for the district office's verdict on a re-checked record, with its reason.

    A record can be submitted and reviewed several times, so `round` identifies the submission that the page showed.
    """

    verdict = forms.ChoiceField(label=_("Verdict of the second look"), choices=Verdict.choices)
    round = forms.IntegerField(label=_("Record"), min_value=1, max_value=32767)
    because = forms.CharField(label=_("Reason"), required=False)


class BatchVerdictForm(forms.Form):
    """The form for a verdict on an import or a quarter, with its reason."""

    verdict = forms.ChoiceField(label=_("Verdict of the second look"), choices=BatchAnswer.choices)
    because = forms.CharField(label=_("Reason"), required=False)


class QuarterVerdictForm(BatchVerdictForm):
    """The form for a verdict on a quarter."""

    period = PeriodField(label=_("Period"))


class ObjectionAnswerForm(forms.Form):
    """The form that upholds or dismisses an objection to a verdict, with a reason."""

    verdict = forms.ChoiceField(
        label=_("Answer"), choices=[("upheld", _("Objection upheld")), ("dismissed", _("Objection dismissed"))]
    )
    because = forms.CharField(label=_("Reason"))
