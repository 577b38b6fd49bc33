"""The policies app."""

from django.apps import AppConfig


class PoliciesConfig(AppConfig):
    """Registers the policies app under its own label."""

    name = "taizhang.domain.switches"
    label = "policies"
    default_auto_field = "django.db.models.BigAutoField"
