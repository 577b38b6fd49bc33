"""Constants and steps that several test files share."""


def read(client, address: str = "/calendar/") -> str:
    response = client.get(address)
    assert response.status_code == 200, response.status_code
    return response.content.decode()


def cell(page: str, day: str) -> str:
    """The cell of one day."""
    return next(part for part in page.split("<td")[1:] if f'datetime="{day}"' in part)
