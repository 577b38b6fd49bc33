"""Recover accounts, and notify everyone concerned."""

from uuid import UUID

from taizhang.core.actions import action
from taizhang.core.actor import Actor
from taizhang.core.reasons import GENERAL_REASON
from taizhang.domain.access.actions import recoveries
from taizhang.domain.access.models import Account, Loss, Recovery
from taizhang.domain.notices.actions.notifications import PROFILE_LINK, notify, notify_password_set, withdraw_notices
from taizhang.domain.notices.kinds import About, Kind


@action
def replace_password(*, account: Account, end_keys: bool = False, by: Actor) -> str:
    """Replace an account's password with a one-time code, notify its user, and return the code."""
    code = recoveries.issue_code(account=account, end_keys=end_keys, by=by)
    notify_password_set(account, by)
    return code


@action
def ask_second_person(*, account: Account, loss: Loss, by: Actor) -> Recovery:
    """Request an account recovery, and notify the people who may confirm it."""
    recovery = recoveries.request_recovery(account=account, loss=loss, by=by)
    people = recoveries.list_confirmers(account, by)
    values = {"name": by.name}
    notify(
        people=people, kind=Kind.RECOVERY_REQUESTED, about=_about(account), link="/recoveries/", values=values, by=by
    )
    return recovery


@action
def answer_recovery(*, recovery_id: UUID, confirm: bool, because: str = "", by: Actor) -> Recovery:
    """Confirm a request for an account recovery, or reject it for the reason `because`, and notify the requester."""
    values = {"name": by.name}
    if confirm:
        recovery = recoveries.confirm_recovery(recovery_id=recovery_id, by=by)
    else:
        recovery = recoveries.reject_recovery(recovery_id=recovery_id, because=because, by=by)
        values["because"] = GENERAL_REASON.clean(because)
    account = recovery.account
    if not Recovery.objects.current(by.at).filter(account=account, confirmed_by_id=None).exists():
        withdraw_notices(kind=Kind.RECOVERY_REQUESTED, about_ids=[account.pk])
    notify(
        people=[recovery.requested_by_id],
        kind=Kind.RECOVERY_CONFIRMED if confirm else Kind.STEP_RETURNED,
        about=_about(account),
        link=f"/accounts-admin/{account.pk}/",
        values=values,
        by=by,
    )
    if confirm and recovery.loss == Loss.SECOND_FACTOR:
        _notify_factor_removed(account, by)
    return recovery


@action
def drop_second_factor(*, account: Account, by: Actor) -> Account:
    """Remove an account's second sign-in factor on behalf of the server's operator, and notify the user."""
    recoveries.remove_second_factor(account=account, by=by)
    _notify_factor_removed(account, by)
    return account


def _notify_factor_removed(account: Account, by: Actor) -> None:
    people = [account.person_id]
    values = {"name": by.name}
    notify(people=people, kind=Kind.FACTOR_REMOVED, about=_about(account), link=PROFILE_LINK, values=values, by=by)


def _about(account: Account) -> About:
    return About("account", account.pk, f"{account.person.name} {account.username}")
