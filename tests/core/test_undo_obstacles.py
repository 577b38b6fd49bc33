"""A refused undo names its obstacles in words."""

from django.apps import apps
from django.db import models
from django.utils.translation import gettext, override

from taizhang.core.undo.obstacles import OTHER_ROWS, Obstacle, label_model
from taizhang.core.undo.undoing import CONSEQUENCES, build_built_on_error


def test_every_model_that_can_prevent_an_undo_has_a_label():
    own = [model for model in apps.get_models(include_auto_created=True) if model.__module__.startswith("taizhang.")]
    protecting = {
        model
        for model in own
        for field in model._meta.concrete_fields
        if field.is_relation and field.remote_field.on_delete is not models.CASCADE
    }
    unlabelled = {model._meta.label_lower for model in protecting if label_model(model) == OTHER_ROWS}
    assert unlabelled - set(CONSEQUENCES) == {"audit.auditsubject"}  # No undo removes an audit entry.


def test_rows_without_a_history_are_named_by_their_kind():
    refusal = build_built_on_error([Obstacle(label_model(apps.get_model("feeds.Feed")), 10)])
    with override("zh-hans"):
        assert "无法撤销：日历订阅10项。" in refusal.sentence(gettext)
