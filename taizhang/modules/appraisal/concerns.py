"""Tell the menu whether the list of appraisals has a row for the reader."""

from typing import Any

from django.db.models import QuerySet

from taizhang.modules.appraisal.lookups import VIEW, find_appraisals
from taizhang.web.ui.concerns import concern
from taizhang.web.ui.pages import PageRequest


@concern("appraisals")
def find_visible_appraisals(request: PageRequest) -> QuerySet[Any]:
    """Find the appraisals within reach."""
    rows: QuerySet[Any] = find_appraisals(request, VIEW)
    return rows
