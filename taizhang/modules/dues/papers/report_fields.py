"""Offer the dues that an organisation holds as a field of printouts. It has sums only, and no member's amount."""

from taizhang.domain.indicators.terms import Term
from taizhang.domain.reports.fields.scope import DocumentSubject, FieldGroup, FieldValues, Scope
from taizhang.kernel.text.money import format_yuan
from taizhang.modules.dues.accounts import load_accounts


def build_fields() -> FieldGroup:
    """Build the field that states an organisation's balance of dues in a sentence."""
    parts = {"text": ("说明", "statement")}
    return FieldGroup("党费结存", "dues held", parts, _read, of=DocumentSubject.ORGANIZATION, find_guard=_find_guard)


def _find_guard(scope: Scope, _part: str) -> Term:
    return scope.catalogue.parse("dues.received")


def _read(scope: Scope) -> FieldValues:
    key = scope.place.organization_id
    account = load_accounts([key], scope.tree_on)[key]
    if not account.has_amounts:
        return {"text": "未登记党费收缴明细，结存金额不详。"}
    amounts = (
        ("上年结转", account.before.held),
        ("期初结存", account.year.opening),
        ("按实际结存调整", account.year.adjustment),
        ("本年实际收到", account.year.taken_in),
        ("上级返还", account.year.refunded),
        ("利息", account.year.interest),
        ("上缴", account.year.passed_on),
        ("返还下级", account.year.returned),
        ("使用", account.year.spent),
    )
    clauses = [f"{label}{format_yuan(amount)}元" for label, amount in amounts if amount]
    clauses.append(f"结存{format_yuan(account.total.held)}元")
    if account.total.to_pass_on > 0:
        clauses.append(f"其中待上缴{format_yuan(account.total.to_pass_on)}元")
    text = "，".join(clauses) + "。"
    if account.total.to_pass_on < 0:
        text += f"多上缴{format_yuan(-account.total.to_pass_on)}元，可在下次上缴时抵扣。"
    if account.year.voluntary:
        text += f"本年收到的党费中，党员自愿多交{format_yuan(account.year.voluntary)}元。"
    if account.total.in_transit:
        text += f"已交出的款项中，{format_yuan(account.total.in_transit)}元尚待对方确认。"
    return {"text": text}
