"""The pages and endpoints of indicators."""

from tests.everywhere.authorization.matrix import rows


def members(organization):
    return f"?i=members&organization={organization.code}"


rows("orgs.view", "indicators:table", "indicators:catalogue", "indicators:rows", query=members)
rows("orgs.view", "api:indicator_table", "api:indicator_rows", query=members)
rows("orgs.view", "api:indicators")
