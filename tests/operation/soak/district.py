"""Fill an empty installation with the small district of the tests, and print the API key of a secretary."""

from taizhang.config.cli import prepare


def create_district() -> str:
    from taizhang.core.actor import Actor
    from taizhang.domain.access.actions.keys import KeyEntry, create_key
    from taizhang.domain.access.roles import Permission
    from taizhang.domain.duties.actions.issue import issue_duties
    from taizhang.domain.duties.actions.packs import publish_pack
    from taizhang.kernel.periods import Period
    from taizhang.web.ui.clock import now
    from tests.support.factories import duties
    from tests.support.scenarios.people import assemble

    secretary = assemble().secretary
    month = Period.parse("2018-M05")
    publish_pack(pack_file=duties.pack_file(), by=duties.actor())
    issue_duties(period=month, on=month.first, by=duties.actor())
    permissions = [Permission.RECORDS_VIEW, Permission.RECORDS_WRITE]
    entry = KeyEntry(name="soak", permissions=permissions, expires_on=month.last)
    actor = Actor(secretary.person.name, now(), secretary.person_id)
    return create_key(account=secretary, entry=entry, by=actor).secret


if __name__ == "__main__":
    prepare()
    print(create_district())
