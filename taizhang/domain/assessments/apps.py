"""The Django app for assessments."""

from django.apps import AppConfig


class AssessmentsConfig(AppConfig):
    """The configuration of the assessments app."""

    name = "taizhang.domain.assessments"
    label = "assessments"
    default_auto_field = "django.db.models.BigAutoField"
