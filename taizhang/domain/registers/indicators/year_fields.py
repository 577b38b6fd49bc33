"""What became of the entries of registers in a period, as fields of documents."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import cache

from taizhang.domain.registers.catalogue.sealing import find_sealed_versions
from taizhang.domain.registers.indicators.subjects import NOUN, TARGETS_CODE
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.reports.fields.counts import cite, count_terms
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE, CountedNumber, FieldGroup, FieldValues, Scope
from taizhang.kernel.measures import Measure

PARTS = {"all": ("在册", "entries"), "new": ("新增", "new"), "closed": ("办结", "closed")}
INDICATORS = {"all": "kept", "new": "new", "closed": "closed"}


def count_targets(scope: Scope) -> FieldValues:
    """Count the yearly targets, and those that were met."""
    numbers = _count_entries(scope, TARGETS_CODE, "年度目标任务")
    rate = Measure(len(numbers["closed"].rows), len(numbers["all"].rows)).percent(DOCUMENT_LANGUAGE)
    return {
        "set": numbers["all"],
        "met": numbers["closed"],
        "rate": replace(numbers["all"], text=rate, what="年度目标任务：完成率"),
    }


def list_registers(scope: Scope) -> Sequence[FieldValues]:
    """Return a line for each other register with entries; one that holds personal details is left out."""
    kept = Register.objects.begun(scope.tree_on).filter(ends_on__gte=scope.period.first)
    kept = kept.exclude(code__in=[TARGETS_CODE, *find_sealed_versions().values()]).order_by("code")
    used = Entry.objects.within(scope.place.path, scope.tree_on).values("register_code")
    titles = dict(kept.filter(code__in=used).values_list("code", "title_zh"))
    counted = ((title, _count_entries(scope, code, title)) for code, title in titles.items())
    return [{"name": title, **numbers} for title, numbers in counted if numbers["all"].rows]


@cache
def build_year_fields() -> Mapping[str, FieldGroup]:
    """Build the groups of fields, by the names that documents use."""
    targets = {"set": ("项数", "set"), "met": ("已完成", "met"), "rate": ("完成率", "completion")}
    registers = {"name": ("名称", "name"), **PARTS}
    return {
        "targets": FieldGroup("年度目标任务", "yearly targets", targets, count_targets),
        "registers": FieldGroup("各项台账", "each register", registers, list_registers, many=True),
    }


def _count_entries(scope: Scope, code: str, title: str) -> dict[str, CountedNumber]:
    """Count each part. A register that is not published, or has no closing step, lacks indicators and counts zero."""
    terms = {
        part: term
        for part, name in INDICATORS.items()
        if (term := scope.catalogue.find(f"register.{code}.entries.{name}"))
    }
    numbers = dict(zip(terms, count_terms(scope, list(terms.values())), strict=True))
    return {
        part: cite(numbers[part], f"{title}：{zh}")
        if part in numbers
        else CountedNumber("0", f"{title}：{zh}", NOUN, ())
        for part, (zh, _en) in PARTS.items()
    }
