"""Pages with several views: `join_views` routes by `?view=`, and a `PageView` gives a view its tab."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import wraps
from typing import Any

from django.http import Http404, HttpRequest, HttpResponseBase
from django.utils.http import urlencode
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.page_names import VIEW_NAMES
from taizhang.web.ui.page_request import PageRequest

View = Callable[[HttpRequest], HttpResponseBase]


@dataclass(frozen=True, slots=True, eq=False)  # Comparing the fields would translate the labels.
class PageView:
    """The tab of one view of a page. Its `url` begins with the page's path, and `permission` matches the view's."""

    label: StrPromise
    url: str
    permission: Permission
    order: int = 0  # Lower numbers come first.
    keeps: tuple[str, ...] = ()  # The query parameters that the tab's link copies from the current view.
    # Returns this view's button, which all views of the page show.
    offer: Callable[[PageRequest], object] = lambda _request: None

    @classmethod
    def at(cls, url: str, permission: Permission) -> PageView:
        """Build the tab for the view at `url`, with its label from `page_names.VIEW_NAMES`."""
        return cls(VIEW_NAMES[url], url, permission)


_views = [
    PageView(_("All settings"), "/settings/", Permission.PACKS_VIEW),
    PageView.at("/settings/?view=packs", Permission.PACKS_VIEW),
    PageView.at("/settings/?view=schemes", Permission.SCORES_VIEW),
    PageView.at("/settings/?view=imports", Permission.IMPORTS_RUN),
    PageView.at("/settings/?view=staffing", Permission.ORGS_EDIT),
    PageView.at("/settings/?view=year-end", Permission.REPORTS_WRITE),
    PageView.at("/settings/?view=policies", Permission.POLICIES_VIEW),
    PageView(_("Forms to fill in"), "/filling/", Permission.FORMS_VIEW),
    PageView.at("/filling/?view=burden", Permission.BURDEN_VIEW),
    PageView.at("/filling/?view=issuers", Permission.BURDEN_VIEW),
    PageView(_("Assignments"), "/assignments/", Permission.DUTIES_VIEW),
    PageView(_("Circulars"), "/assignments/?view=circulars", Permission.NOTICES_SEND),
    PageView(_("Double organisational life"), "/people/cadres/", Permission.RECORDS_REVIEW, order=20, keeps=("on",)),
    PageView(_("Former members"), "/people/former/", Permission.PEOPLE_VIEW, order=90),
]


def register_view(view: PageView) -> None:
    """Add a tab to a page. A module calls this in its `extensions.py`."""
    _views.append(view)
    _views.sort(key=lambda registered: registered.order)


def join_views(first: View, others: Mapping[str, View]) -> View:
    """Return one view that dispatches on `?view=` to `others`, or to `first` without that parameter.

    Each of them has its own `@page` decorator and permission.
    """
    views = {"": first, **others}

    @wraps(first)
    def choose(request: Any) -> HttpResponseBase:
        request.page_view = request.GET.get("view", "")
        if request.page_view not in views:
            raise Http404
        return views[request.page_view](request)

    vars(choose)["views"] = others  # For `choose_view`, and the tests that visit all routes.
    return choose


def choose_view(request: HttpRequest, view: View) -> View:
    """Return the view that `?view=` selects if `view` comes from `join_views`, or else `view` itself."""
    others: Mapping[str, View] = getattr(view, "views", {})
    return others.get(request.GET.get("view", ""), view)


def get_view_query(request: HttpRequest) -> str:
    """Return the query string that selects the current view, such as "?view=packs", or "" for the default view."""
    view = getattr(request, "page_view", "")
    return f"?view={view}" if view else ""


def list_views(request: PageRequest, path: str = "/") -> list[PageView]:
    """List the tabs that the user may open and whose URLs begin with `path`. This runs no query."""
    load_extensions()
    permissions = policy.permissions(request.account, request.today)
    return [view for view in _views if view.url.startswith(path) and view.permission in permissions]


def build_view_tabs(request: PageRequest, path: str) -> list[dict[str, object]]:
    """Build the template data for the tabs of the page at `path`.

    Each tab has a label, a URL, whether it is the current one, and a button.
    """
    here = request.path + get_view_query(request)
    return [
        {"label": view.label, "url": _build_url(request, view), "current": view.url == here, "act": view.offer(request)}
        for view in list_views(request, path)
    ]


def _build_url(request: PageRequest, view: PageView) -> str:
    copied = {name: request.GET[name] for name in view.keeps if request.GET.get(name)}
    if not copied:
        return view.url
    return view.url + ("&" if "?" in view.url else "?") + urlencode(copied)
