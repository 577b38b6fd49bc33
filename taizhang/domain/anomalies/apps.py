"""The oddities app."""

from django.apps import AppConfig


class OdditiesConfig(AppConfig):
    """Registers the oddities app under its own label."""

    name = "taizhang.domain.anomalies"
    label = "oddities"
    default_auto_field = "django.db.models.BigAutoField"
