"""The pages and endpoints of indicators."""

from tests.authorization.matrix import rows


def members(organization):
    return f"?i=members&organization={organization.code}"


rows("orgs.view", "indicators:rows", query=members)
