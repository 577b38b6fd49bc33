"""The orgs app."""

from django.apps import AppConfig


class OrgsConfig(AppConfig):
    """Registers the orgs app under its own label."""

    name = "taizhang.domain.orgs"
    label = "orgs"
    default_auto_field = "django.db.models.BigAutoField"

    def ready(self) -> None:
        """Name the editions that the terms and the list of ethnic groups follow."""
        from taizhang.core.editions import register_supplied_rules
        from taizhang.domain.orgs.editions import list_supplied_rules

        register_supplied_rules("organizations", list_supplied_rules)
