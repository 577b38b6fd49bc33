"""Put the rows that prevent an undo into words for its refusal."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.db import models
from django.utils.translation import gettext, override

from taizhang.core.tracking import tracked_tables
from taizhang.kernel.errors import N_

MOST_NAMED = 5  # The most rows of one kind that a refusal names.
# The labels of the models that can prevent an undo but are not tracked. A tracked model has its label from `track`.
UNTRACKED_LABELS = {
    "access.instruction": N_("account"),
    "archives.archive": N_("archive file"),
    "assessments.schemedraft": N_("scheme"),
    "ballots.count": N_("anonymous ballot"),
    "ballots.entitlement": N_("anonymous ballot"),
    "feeds.feed": N_("calendar subscription"),
    "preferences.savedfilter": N_("shared filter"),
}
OTHER_ROWS = N_("other stored entry")


@dataclass(frozen=True, slots=True)
class Obstacle:
    """The rows of one kind that prevent an undo: the label of the kind, their number, and the names that are known."""

    what: str
    count: int
    names: Sequence[str] = ()

    def words(self, lang: str) -> str:
        """Return the obstacle as text in the language `lang`."""
        with override(lang):
            text = gettext("{what} ({count} in all): {names}") if self.names else gettext("{what} ({count} in all)")
            return text.format(what=gettext(self.what), count=self.count, names=gettext("; ").join(self.names))


def label_model(model: type[models.Model]) -> str:
    """Return the untranslated word by which users know the rows of `model`."""
    table = tracked_tables().get(model._meta.db_table)
    return table.what if table else UNTRACKED_LABELS.get(model._meta.label_lower, OTHER_ROWS)
