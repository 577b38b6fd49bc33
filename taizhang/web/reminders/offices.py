"""Narrow the page of an assignment or a form to the organisations that one office has to follow up."""

from typing import Any

from django.utils.translation import gettext_lazy as _

from taizhang.domain.orgs.models import Placement
from taizhang.web.ui.lists.filters import Options

FOLLOWED_BY = _("To be followed up by")  # the label of the condition `followed_by`, which holds the office's code


def select_below(rows: Any, office: Placement) -> Any:
    """Keep the placed rows of the organisations below an office, without its own."""
    return rows.under(office.path).exclude(organization=office.organization_id)


def name_office(code: str, office: Placement | None) -> dict[str, Options]:
    """Give the condition's chip the name of its office."""
    return {"followed_by": [(code, office.short_name)]} if office else {}
