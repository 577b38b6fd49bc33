"""Past verdicts of second looks at imported records of earlier months."""

from collections.abc import Iterator, Sequence

from django.db.models import Q
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from taizhang.core.models import AuditEntry
from taizhang.domain.cases.models import QuarterLook
from taizhang.web.inbox.decided import verdicts
from taizhang.web.past_decisions import Matter, Outcome, PastKind, is_about
from taizhang.web.records.second_looks import JUDGE
from taizhang.web.ui.pages import PageRequest, within_or_past


def build_kind() -> PastKind:
    """Build the `PastKind` for the district office's past verdicts on imported records."""
    outcome = Outcome(_("Second look"), verdicts.WITHDRAWAL, covers_records=True)
    return PastKind({"samples.judge-import": outcome}, _select, _describe)


def _select(request: PageRequest) -> Q:
    return is_about(within_or_past(request, QuarterLook.objects.all(), JUDGE), "import_id")


def _describe(request: PageRequest, entries: Sequence[AuditEntry]) -> Iterator[Matter]:
    rows = QuarterLook.objects.filter(import_id__in=[entry.subject_id for entry in entries])
    looks = {(look.import_id, look.at): look for look in rows.order_by("import_id", "at").distinct("import_id", "at")}
    for entry in entries:
        look = looks[entry.subject_id, entry.at]
        undoing = verdicts.offer_withdrawal(request, look)
        yield Matter(look.title, look.get_absolute_url(), undoing=undoing, outcome=gettext(look.label))
