"""The study of members as fields of documents."""

from functools import cache

from taizhang.domain.reports.fields.scope import FieldGroup, build_counted_group


@cache
def build_study_fields() -> FieldGroup:
    """Build the group of fields that documents name as `study`."""
    parts = {
        "expected": ("有学时要求", "members who owe hours"),
        "met": ("已达标", "members who reached them"),
        "rate": ("达标率", "share who reached them"),
        "trained": ("参加培训班", "members at courses"),
    }
    return build_counted_group("教育培训", "study", parts, "study.{}")
