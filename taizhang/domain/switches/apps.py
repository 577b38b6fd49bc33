"""The Django app for switches."""

from django.apps import AppConfig


class SwitchesConfig(AppConfig):
    """The configuration of the app `switches`."""

    name = "taizhang.domain.switches"
    # Every database stores this label in the names of tables and in its list of applied migrations.
    label = "policies"
    default_auto_field = "django.db.models.BigAutoField"
