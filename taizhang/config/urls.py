"""The URLs: the health check here, all others in the apps and modules."""

from importlib import import_module
from importlib.util import find_spec

from django.urls import URLPattern, URLResolver, include, path

from taizhang.config.installed_apps import list_modules
from taizhang.config.requests.middleware import healthz

URL_MODULES = [f"{app}.urls" for app in ("taizhang.web", *list_modules()) if find_spec(f"{app}.urls")]
# Django tries the patterns in turn, which takes a quarter of the time of a small request at the end of the list.
URL_MODULES.sort(key=lambda module: not getattr(import_module(module), "RESOLVE_FIRST", False))

handler400 = "taizhang.web.ui.errors.unreadable_request"
handler500 = "taizhang.config.requests.middleware.answer_failure"
urlpatterns: list[URLPattern | URLResolver] = [
    path("healthz", healthz, name="healthz"),
    *(path("", include(module)) for module in URL_MODULES),
]
