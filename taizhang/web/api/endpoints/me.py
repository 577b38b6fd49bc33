"""API endpoints that describe the caller with their key and permissions, and serve the OpenAPI document."""

from datetime import date
from typing import Any

from ninja import Schema
from pydantic import Field, RootModel

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.models import Placement
from taizhang.web.api.endpoint import get
from taizhang.web.api.schemas import OrganizationRef, organization_ref
from taizhang.web.ui.pages import PageRequest


class Key(Schema):
    """The API key with which the request was made."""

    name: str
    expires_on: date
    organization: str | None


class Me(Schema):
    """The caller, and the permissions that apply today."""

    name: str
    today: date
    key: Key | None
    permissions: list[str]
    organizations: list[OrganizationRef] = Field(
        description="The organisations at which the caller's permissions begin, in the order of the tree"
    )


@get("me", "me", None, Me)
def me(request: PageRequest) -> Me:
    """Return the caller, the key in use, and what it permits today in which organisations."""
    account = request.account
    key = request.account.key
    scopes = {permission: policy.scope(account, permission, on=request.today) for permission in Permission}
    paths = {part.path for scope in scopes.values() for part in scope.paths}
    places = Placement.objects.on(request.today).filter(path__in=paths).order_by("path")
    return Me(
        name=account.person.name,
        today=request.today,
        key=Key(
            name=key.name,
            expires_on=key.expires_on,
            organization=key.organization.code if key.organization else None,
        )
        if key
        else None,
        permissions=[permission.value for permission, scope in scopes.items() if scope],
        organizations=[organization_ref(code, name) for code, name in places.values_list("organization__code", "name")],
    )


@get("openapi.json", "description", None, dict[str, Any], public=True)
def description(request: PageRequest) -> RootModel[dict[str, Any]]:
    """Return the OpenAPI 3.1 description of this API. It needs no key, so that developers can read it first."""
    from taizhang.web.api.openapi import describe_api as whole

    return RootModel(whole())
