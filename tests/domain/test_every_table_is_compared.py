"""Every stored value is hashed or part of the audit trail, or else `taizhang verify` says why it is not checked."""

from collections.abc import Iterator

from django.apps import apps
from django.db.models import Model

from taizhang.config.unverified import UNVERIFIED
from taizhang.core.comparisons import load_comparisons
from taizhang.core.tracking import tracked_tables

CHAIN = "audit.AuditEntry"
# The tables that are not tracked, by the key of the comparison that reads them.
COMPARED = {
    "links": "socialaccount.SocialAccount",
    "outlooks": "registers.StoredOutlook",
    "rows": "audit.AuditDigest",
    "subjects": "audit.AuditSubject",
}


def list_unhashed(model: type[Model]) -> Iterator[str]:
    """Yield the name of a model that is not tracked, or else the names of its fields that are not hashed."""
    table = tracked_tables().get(model._meta.db_table)
    if table is None:
        yield model._meta.label
    else:
        yield from (f"{model._meta.label}.{model._meta.get_field(column).name}" for column in table.unhashed)


def test_every_column_is_checked_or_has_a_reason():
    excused = {name for names in UNVERIFIED.values() for name in names}
    unhashed = set()
    for model in apps.get_models(include_auto_created=True):
        app = model._meta.app_label
        is_excused_library = app in excused and not model._meta.app_config.name.startswith("taizhang.")
        unhashed.update([app] if is_excused_library else list_unhashed(model))
    assert unhashed == {CHAIN, *COMPARED.values(), *excused}


def test_the_named_comparisons_exist():
    assert COMPARED.keys() <= load_comparisons().keys()


def test_every_tracked_row_can_be_named():
    for table in tracked_tables().values():
        assert table.model._base_manager.values_list("pk", *table.named_by).query.sql_with_params()
