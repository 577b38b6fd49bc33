"""The URLs of all pages: each app defines its own."""

from pathlib import Path

from django.urls import URLPattern, URLResolver, include, path

# Django tries the patterns in turn, so those of every day come first.
DAILY = ("home", "records", "reviews", "ledger", "duties", "people", "calendar", "points", "notices", "wall", "figures")
APPS = [*DAILY, *sorted({file.parent.name for file in Path(__file__).parent.glob("*/urls.py")} - {*DAILY})]

urlpatterns: list[URLPattern | URLResolver] = [path("", include(f"taizhang.web.{app}.urls")) for app in APPS]
