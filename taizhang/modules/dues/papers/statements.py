"""Compose the yearly statement of dues that an organisation publishes, in Chinese and without names."""

from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from django.utils.translation import gettext, override, pgettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrOrPromise

from taizhang.domain.orgs.kind_rules import BRANCHES
from taizhang.domain.orgs.models import Placement
from taizhang.domain.reports.typesetting.document import Block, Document, Form, Paragraph, Table, format_day
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import Account, find_senders, load_with_lower
from taizhang.modules.dues.calculation.balances import PURPOSES
from taizhang.modules.dues.models import CashEntry

DOCUMENT_LANGUAGE = "zh-hans"
SIGNATURE_HEIGHT = 25  # In millimetres.


class ItemKind(NamedTuple):
    """A sum of `Balance` as an item of the statement."""

    label: StrOrPromise
    sign: int  # 1 if it adds to the balance, and -1 if it takes from it.
    rows: str = ""  # The name of the list in which its entries are kept.
    parts: tuple[str, ...] = ()  # The items of which it is the sum.


class StatementItem(NamedTuple):
    """A line of the yearly statement of dues. `name` is a key of `ITEMS` or `GROUPS`, "before" or "held"."""

    name: str
    label: str
    amount: Decimal | None  # None if it is not recorded.

    @property
    def is_part(self) -> bool:
        """Whether the line is a purpose, which the line of all expenses already counts."""
        return self.name in PURPOSES


# All that changes a balance, in the order of the statement.
ITEMS = {
    "opening": ItemKind(CashEntry.Kind.OPENING.label, 1, "expenses"),
    "adjustment": ItemKind(_("Adjustment to the real balance"), 1, "expenses"),
    "monthly": ItemKind(_("Monthly dues paid by members"), 1, "collections"),
    "voluntary": ItemKind(_("Voluntary payments"), 1, "collections"),
    "repaid": ItemKind(_("Refunded to members"), -1, "collections"),
    "received": ItemKind(_("Received from below"), 1, "remittances"),
    "refunded": ItemKind(_("Returned from above"), 1, "remittances"),
    "interest": ItemKind(CashEntry.Kind.INTEREST.label, 1, "expenses"),
    "passed_on": ItemKind(_("Passed on upwards"), -1, "remittances"),
    "returned": ItemKind(_("Returned to those below"), -1, "remittances"),
    **{purpose: ItemKind(CashEntry.Kind(purpose).label, -1, "expenses") for purpose in PURPOSES},
}
GROUPS = {
    "spent": ItemKind(_("Dues spent"), -1, parts=PURPOSES),
    "taken_in": ItemKind(_("Collected"), 1, parts=("monthly", "voluntary", "repaid", "received")),
}


def list_items(place: Placement, account: Account) -> list[StatementItem]:
    """List the lines of a yearly statement of dues: opening balance, receipts, outgoings, closing balance.

    A line without an amount is left out, unless every statement of such an organisation has it.
    """
    is_branch = place.kind in BRANCHES
    usual = ("monthly", "passed_on") if is_branch else ("received", "passed_on", "returned", "spent")
    names = [*(name for name in ITEMS if name not in PURPOSES), "spent", *PURPOSES]
    items = [StatementItem(name, str((ITEMS | GROUPS)[name].label), account.read_sum(name)) for name in names]
    shown = [item for item in items if item.amount or item.name in usual]
    # The first year of an account begins with its opening balance.
    if account.before.held or not account.year.opening:
        shown.insert(0, StatementItem("before", gettext("Brought forward from last year"), account.brought_forward))
    return [*shown, StatementItem("held", gettext("Balance held"), account.read_balance())]


def compose_statement(place: Placement, on: date) -> Document:
    """Compose an organisation's statement of dues for the year of `on`, up to that day."""
    (_place, own_account), *senders = load_with_lower(place, find_senders(place, on), on)
    with override(DOCUMENT_LANGUAGE):
        blocks = list(_describe_own(place, own_account, on))
        if unconfirmed := sum(account.total.in_transit for _sender, account in senders):
            sentence = gettext("Of what the organisations below have paid out, {amount} yuan are not yet confirmed.")
            blocks.append(Paragraph((sentence.format(amount=format_yuan(Decimal(unconfirmed))),)))
        if senders:
            blocks.append(_list_senders(senders))
        blocks.append(_build_signatures(place))
        title = gettext("%(name)s: Party dues in %(year)s") % {"name": place.name, "year": on.year}
    return Document(Form.PLAIN, "", title, tuple(blocks), signed_by=place.name, signed_on=on)


def _describe_own(place: Placement, account: Account, on: date) -> Iterator[Block]:
    span = {"first": format_day(date(on.year, 1, 1)), "last": format_day(on)}
    yield Paragraph((gettext("These are the dues from %(first)s to %(last)s, for all members to check.") % span,))
    if account.year.central_in:
        sentence = gettext("{amount} yuan of voluntary payments go to the Central Committee in full.")
        yield Paragraph((sentence.format(amount=format_yuan(account.year.central_in)),))
    if account.total.in_transit:
        sentence = gettext("Of what was passed on or returned, {amount} yuan are not yet confirmed.")
        yield Paragraph((sentence.format(amount=format_yuan(account.total.in_transit)),))
    yield from (Paragraph((sentence,)) for sentence in account.describe_reversals())
    rows = tuple(((_label(item),), (_format_amount(item.amount),)) for item in list_items(place, account))
    yield Table((pgettext("dues", "Item"), gettext("Amount, in yuan")), rows, (3, 2), numeric=frozenset({1}))


def _label(item: StatementItem) -> str:
    return gettext("Of it: %(purpose)s") % {"purpose": item.label} if item.is_part else item.label


def _list_senders(senders: Sequence[tuple[Placement, Account]]) -> Table:
    """Build the table of the lower organisations. It has columns of returns and expenses only if there are any."""
    sums = {
        name: str((ITEMS | GROUPS)[name].label)
        for name in ("taken_in", "refunded", "passed_on", "spent")
        if name in ("taken_in", "passed_on") or any(account.read_sum(name) for _place, account in senders)
    }
    rows = []
    for place, account in senders:
        amounts = (*map(account.read_sum, sums), account.read_balance())
        rows.append(((place.name,), *((_format_amount(amount),) for amount in amounts)))
    heads = (gettext("Organisation"), *sums.values(), gettext("Balance held"))
    numeric = range(1, len(heads))
    widths = (7, *(3 for _column in numeric))
    return Table(heads, tuple(rows), widths, gettext("Organisations below, in yuan"), frozenset(numeric))


def _build_signatures(place: Placement) -> Table:
    """Build the table that names the issuer, and has room for the signatures and the seal."""
    heads = (
        pgettext("dues", "Published by"),
        gettext("Signature of the preparer"),
        gettext("Signature of the head, and seal"),
    )
    return Table(
        heads, (((place.name,), ("",), ("",)),), (1, 1, 1), gettext("Signatures and seal"), row_height=SIGNATURE_HEIGHT
    )


def _format_amount(amount: Decimal | None) -> str:
    return pgettext("amount of dues", "not recorded") if amount is None else format_yuan(amount)
