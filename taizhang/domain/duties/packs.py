"""The pack in force on a day, rebuilt from storage and cached by its digest."""

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from functools import lru_cache
from typing import Any

from django.db.models import Max

from taizhang.core.cache import cached
from taizhang.domain.duties.models import Duty, Pack, ProgrammeRevision
from taizhang.domain.duties.packfile.definitions import InstitutionRule
from taizhang.domain.duties.packfile.pack import PackFile, build_pack
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.periods import Span

PackRules = PackFile
_VERSIONS = """
SELECT id, code, version, title_zh, title_en, sha256, valid_from, valid_to, published_at, published_by_name,
    ARRAY(SELECT starts_on FROM duties_programmerevision ORDER BY number) AS revision_days,
    ARRAY(SELECT id FROM duties_programmerevision ORDER BY number) AS revision_ids
FROM duties_pack ORDER BY valid_from
"""  # without the content, which is long


def find_pack(on: date) -> PackRules | None:
    """Return the rules in force on a day, or None before the first pack and after the last."""
    return next((load_rules(pack) for pack, days in find_validities() if on in days), None)


def find_pack_or_first(on: date) -> PackRules | None:
    """Return the rules in force on a day, or the first ones for an earlier day: districts begin within periods."""
    validities = find_validities()
    return find_pack(max(on, validities[0][1].first)) if validities else None


def pack_in_force(on: date) -> PackRules:
    """Return the rules in force on a day; refuse a day without a pack."""
    rules = find_pack(on)
    if rules is None:
        raise Refused(
            N_("No rule pack is in force on {day}."),
            N_("Publish a rule pack that is in force on that day."),
            code="duties.no-pack",
            day=on,
        )
    return rules


def find_rules_of(duty: Duty, at_hand: PackRules | None) -> PackRules | None:
    """Return the rules under which a duty was issued; those `at_hand` do if its requirement is the same in them."""
    standard = duty.standard
    if standard is None or (at_hand and any(rule.content == standard.rule for rule in at_hand.institutions)):
        return at_hand
    return next((load_rules(pack) for pack, _days in find_validities() if pack.pk == standard.pack_id), at_hand)


def list_published_rules(validities: Iterable[tuple[Pack, Span]], on: date) -> list[PackRules]:
    """List the rules of some versions. The one in force on a day comes last, so that it prevails."""
    return [load_rules(pack) for pack, _days in sorted(validities, key=lambda validity: on in validity[1])]


def load_rules(pack: Pack) -> PackRules:
    """Return the rules of a published version."""
    return _rules(pack.sha256)


@cached(Pack._meta.db_table, ProgrammeRevision._meta.db_table)
def find_validities() -> list[tuple[Pack, Span]]:
    """Return every published version with its valid days, until it ends or another begins, in order; one query."""
    return list_validities(list(Pack.objects.raw(_VERSIONS)))


def list_validities(packs: Sequence[Pack]) -> list[tuple[Pack, Span]]:
    """Return the valid days of these versions, which are in order, as if there were no others."""
    following = [pack.valid_from - timedelta(days=1) for pack in packs[1:]]
    lasts = zip(packs, [*following, date.max], strict=False)  # no pack, no span
    return [(pack, Span(pack.valid_from, min(last, pack.valid_to or date.max))) for pack, last in lasts]


def list_institutions_of_year(on: date) -> tuple[InstitutionRule, ...]:
    """List the institutions of the pack in force on a day, except those that were off all year until then."""
    rules = find_pack(on)
    if rules is None or all(rule.is_active for rule in rules.institutions):
        return rules.institutions if rules else ()
    so_far = Span(date(on.year, 1, 1), on)
    versions = [load_rules(pack) for pack, days in find_validities() if days.overlaps(so_far)]
    codes = {rule.code for version in versions for rule in version.institutions if rule.is_active}
    return tuple(rule for rule in rules.institutions if rule.code in codes)


def find_next_version(code: str) -> int:
    """Return the number that follows the published versions of a pack."""
    return 1 + max((pack.version for pack, _days in find_validities() if pack.code == code), default=0)


def find_last_begun_day(today: date) -> date | None:
    """Return the latest first day of a duty that has begun; a new version can only begin after it."""
    begun = Duty.objects.filter(standard__isnull=False, first_on__lte=today)
    latest: date | None = begun.aggregate(latest=Max("first_on"))["latest"]
    return latest


@lru_cache(maxsize=64)
def _rules(sha256: str) -> PackRules:
    """Load the rules with a digest; the same digest means the same rules, so they may be cached."""
    content: Any = Pack.objects.filter(sha256=sha256).values_list("content", flat=True)[0]
    return build_pack(content)
