"""Labels of the register's choices in the reader's language; models keep those of the national record."""

from datetime import date
from typing import Any

from django.utils.translation import gettext, pgettext_lazy
from django.utils.translation import gettext_lazy as _

from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models.person import Ground, Registration, Sex, Standing

SEX_LABELS = {Sex.MALE: _("Male"), Sex.FEMALE: _("Female"), Sex.UNKNOWN: "", Sex.UNSTATED: _("Not stated")}
STANDING_LABELS = {Standing.FORMAL: _("Formal member"), Standing.PROBATIONARY: _("Probationary member")}
REGISTRATION_LABELS = {
    Registration.NORMAL: pgettext_lazy("registration", "Normal"),
    Registration.KEPT: pgettext_lazy("registration", "Kept"),
    Registration.RESTORED: pgettext_lazy("registration", "Restored"),
    Registration.SUSPENDED: pgettext_lazy("registration", "Suspended"),
    Registration.EXPELLED: pgettext_lazy("registration", "Expelled"),
}
# The rule's own classes and never a diagnosis (education rules, article 23).
GROUND_LABELS = {
    Ground.ARTICLE_23: _(
        "Old, ill or otherwise unable to attend (Article 23 of the Regulations on the "
        "Education and Management of Party Members)"
    ),
    Ground.FLOATING: _("Floating member"),
    Ground.ABROAD: _("Abroad"),
}
SHORT_GROUND_LABELS = {
    Ground.ARTICLE_23: _("Exempt (art. 23)"),
    Ground.FLOATING: _("Floating"),
    Ground.ABROAD: _("Abroad"),
}
SEX_CHOICES: list[tuple[str, Any]] = [(str(one.value), SEX_LABELS[one]) for one in (Sex.MALE, Sex.FEMALE)]
STANDING_CHOICES = [(key.value, words) for key, words in STANDING_LABELS.items()]
REGISTRATION_CHOICES = [(key.value, words) for key, words in REGISTRATION_LABELS.items()]
GROUND_FILTER_CHOICES = [(key.value, words) for key, words in SHORT_GROUND_LABELS.items()]
GROUND_CHOICES = [(key.value, words) for key, words in GROUND_LABELS.items()]

# Levels of GB/T 4658 as the register writes them.
EDUCATIONS = ("研究生", "大学本科", "大学专科", "中等专科", "高中", "初中", "小学")


def format_posts(kinds: list[str]) -> str:
    """Posts by name, the committee's before the others."""
    order = list(PostKind)
    return "、".join(
        str(PostKind(kind).label) for kind in sorted(set(kinds), key=lambda kind: order.index(PostKind(kind)))
    )


def list_status_marks(row: Any, on: date) -> str:
    """List what matters before a roll call: exempt, floating, contact lost; never why in detail."""
    marks = [str(SHORT_GROUND_LABELS[Ground(row.ground)])] if row.ground else []
    if row.person.floating_since and row.person.floating_since <= on and row.ground != Ground.FLOATING:
        marks.append(str(_("Floating")))
    if row.person.lost_contact_on and row.person.lost_contact_on <= on:
        marks.append(str(_("Contact lost")))
    return gettext(", ").join(marks)
