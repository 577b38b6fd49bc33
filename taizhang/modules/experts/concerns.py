"""Tell the menu whether a consultation concerns the reader."""

from typing import Any

from django.db.models import QuerySet

from taizhang.modules.experts.lookups import find_visible_consultations
from taizhang.web.ui.concerns import concern
from taizhang.web.ui.pages import PageRequest


@concern("consultations")
def find_consultations(request: PageRequest) -> QuerySet[Any]:
    """Find the consultations within reach, and those in which the reader is the expert."""
    return find_visible_consultations(request)
