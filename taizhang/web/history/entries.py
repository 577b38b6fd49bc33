"""Describe entries of the audit trail in sentences, with the values that they changed.

`build_history_page` is the entry point. It pages the entries, hides confidential details (`sealed.py` and
`typed_texts.py`), and has a `ChangeFormatter` turn each entry into a `HistoryEvent` with two parts:

- The sentence comes from `SENTENCES`, by the entry's verb. For example, "orgs.rename" with the details
  `{"old": "A", "name": "B"}` reads "renamed “A” to “B”".
- The changes are the old and new values in the entry's details. Verbs store them in three formats, which
  `list_raw_changes` unifies. The fields of a gathering's record are formatted by `web/records/changes.py`.

For a past day, `list_items_on` also replays the changes to find the values of that day.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any, NamedTuple
from uuid import UUID

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.core.actor import Channel
from taizhang.core.days import end_of_day
from taizhang.core.inputs import list_labels
from taizhang.core.models import AuditEntry
from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.orgs.fields import FIELD_LABELS, label_detail
from taizhang.domain.orgs.kinds import Category, Kind, PostKind
from taizhang.domain.orgs.models.person import Ground
from taizhang.domain.orgs.people.post_starts import PRECISION
from taizhang.domain.records.readers import find_withheld_people
from taizhang.kernel.errors import N_
from taizhang.web.access.verbs import CHANNELS, get_verb_label
from taizhang.web.duties.labels import short_names
from taizhang.web.history.sealed import redact_audit_entries
from taizhang.web.history.subject_kinds import INPUT_CLASSES
from taizhang.web.history.typed_texts import withhold_typed_texts
from taizhang.web.orgs.people.labels import ENDING_LABELS, GROUND_LABELS, REGISTRATION_LABELS
from taizhang.web.records.changes import (
    PEOPLE_FIELDS,
    RECORD_FIELD_LABELS,
    RecordChangeFormatter,
    list_people_with_reasons,
    load_duties,
    load_people_names,
    withhold_people,
)
from taizhang.web.ui.discovery import load_extensions
from taizhang.web.ui.formats import NOTHING, format_day, format_period, format_periods_in
from taizhang.web.ui.lists.paging import page_links, slice_rows
from taizhang.web.ui.pages import PageRequest

# The placeholders are the entry's details, and `subject` is its label. If one is missing, the verb's plain label is
# used.
SENTENCES: Mapping[str, StrPromise] = {
    "orgs.found": _("founded %(name)s"),
    "orgs.rename": _("renamed “%(old)s” to “%(name)s”"),
    "orgs.reclassify": _("changed to: %(kind)s, %(category)s"),
    "orgs.move": _("moved it under %(under)s; organisations moved: %(moved)s"),
    "orgs.merge": _("merged %(subject)s into %(into)s; members transferred: %(members)s"),
    "orgs.split": _("split %(subject)s off from %(from)s; members transferred: %(members)s"),
    "registers.undo-branch-change": _(
        "undid the change of %(on)s (%(subject)s); branches, members and posts are as they were before it"
    ),
    "orgs.close": _("closed %(subject)s"),
    "orgs.correct-founding": _("corrected the date %(subject)s was founded"),
    "orgs.describe": _("changed: %(differences)s"),
    "offices.open": _("set up the office “%(subject)s”"),
    "offices.close": _("closed the office “%(subject)s”"),
    "groups.form": _("formed the group “%(subject)s”"),
    "groups.dissolve": _("dissolved the group “%(subject)s”"),
    "groups.regroup": _("added members to the group “%(subject)s”: %(members)s"),
    "posts.appoint": _("appointed %(subject)s: %(kind)s"),
    "posts.release": _("released %(subject)s from the post: %(kind)s"),
    "people.register": _("entered %(subject)s in the register"),
    "people.amend": _("corrected details of %(subject)s: %(changed)s"),
    "people.transfer": _("transferred %(subject)s"),
    "people.confirm": _("confirmed %(subject)s as a formal member"),
    "people.correct-joining": _("corrected the date %(subject)s joined the branch"),
    "people.leave": _("ended the membership of %(subject)s: %(ending)s"),
    "people.exempt": _("exempted %(subject)s from attending: %(ground)s"),
    "people.lift-exemption": _("lifted the exemption of %(subject)s"),
    "people.reveal": _("viewed an unmasked detail of %(subject)s: %(what)s"),
    "people.register-many": _("entered in the register (%(people)s people in the same batch)"),
    "people.correct-absence": _("corrected an absence of %(subject)s"),
    "people.undo-ending": _("undid the end of the membership of %(subject)s: %(ending)s"),
    "people.correct-ending": _("corrected the end of the membership of %(subject)s: %(ending)s"),
    "people.return": _("took %(subject)s back after: %(ending)s"),
    "posts.appoint-many": _("appointed (%(posts)s posts in the same batch)"),
    "imports.apply": _("imported “%(subject)s”: %(added)s added, %(changed)s corrected"),
    "imports.undo": _("undid the import of “%(subject)s”"),
    "duties.waive": _("waived: %(institution)s, %(occurrence)s"),
    "duties.request-waiver": _("requested a waiver: %(institution)s, %(occurrence)s"),
    "duties.refuse-waiver": _("refused the waiver: %(institution)s, %(occurrence)s"),
    "duties.unwaive": _("withdrew the waiver: %(institution)s, %(occurrence)s"),
    "duties.met_by_facts": _("recorded entries met the duty on %(on)s"),
    "duties.unmet_by_facts": _("reopened the duty, because the entries that had met it were withdrawn"),
    "duties.explain": _("explained why it cannot be met: %(words)s"),
    "duties.unexplain": _("withdrew the explanation that it cannot be met"),
    "duties.answer": _("answered: %(words)s"),
    "duties.close": _("closed the decision: %(words)s"),
    "points.enter": _("entered %(amount)s points (%(rule)s)"),
    "points.reverse": _("corrected %(amount)s points (%(rule)s)"),
    "points.misses": _("points deducted for missed duties: %(posted)s entries; corrected: %(reversed)s entries"),
    "grants.give": _("assigned a role: %(subject)s"),
    "records.approve": _("approved “%(subject)s”, duties met: %(duties)s"),
    "calendar.set": _("%(subject)s: %(is_workday)s"),
}
# The default for `institutions`: no names of requirements are known.
NO_NAMES: Mapping[str, str] = {}
# This matches a label that is only a word followed by a UUID, which tells a reader nothing.
_IDENTIFIED = re.compile(r"^\w+ [0-9a-f]{8}-[0-9a-f]{4}-")
# The events of these verbs are shown in the style of a warning.
REMOVALS = ("orgs.close", "orgs.merge", "people.leave", "posts.release", "groups.dissolve", "offices.close")
MOST = 500  # The most entries used to reconstruct a record's past values.
# Verbs whose details hold [old, new] pairs. Other verbs use the keys "before" and "after".
PAIRED_VERBS = ("orgs.describe", "forms.correct")
# Verbs whose details have other names for old and new: the changed item, and the keys of its two values.
NAMED_CHANGES: Mapping[str, tuple[str, str, str]] = {"orgs.rename": ("name", "old", "name")}
# Labels for the fields of models other than organisations, people and records.
MORE_LABELS: Mapping[str, str] = {
    "due_on": N_("Deadline"),
    "file": N_("File"),
    "meeting_number": "Number in the series",
    PRECISION: N_("Precision of the first days"),
}
VERBS_WITH_CHANGES = ("orgs.describe", "orgs.rename")  # The sentences of these verbs already include the changes.


def describe_entry(entry: AuditEntry, requirements: Mapping[str, str] = NO_NAMES) -> str:
    """Describe the action of an audit entry in a sentence, without its actor, time or reason.

    `requirements` maps the codes of requirements to their names.
    """
    wording = SENTENCES.get(entry.verb)
    if wording is not None:
        with suppress(KeyError):
            return str(wording) % _format_details(entry, requirements)
    plain = get_verb_label(entry.verb)
    label = subject_label(entry, requirements)
    return f"{plain}{gettext(': ')}{label}" if label else plain


def subject_label(entry: AuditEntry, requirements: Mapping[str, str] = NO_NAMES) -> str:
    """Return the label of an entry's subject; empty if that is only an identifier."""
    label = entry.subject_label
    if entry.subject_kind == "duty" and "institution" in entry.details:
        code = str(entry.details["institution"])
        return f"{requirements.get(code, code)} {format_period(entry.details.get('occurrence', ''))}"
    return "" if _IDENTIFIED.search(label) else format_periods_in(label)


def reason_of(entry: AuditEntry) -> str:
    """Return the reason recorded in an audit entry, or ""."""
    return str(entry.details.get("because", ""))


def stated_day(entry: AuditEntry) -> date | None:
    """Return the effective date stated in an audit entry's details, or None."""
    value = entry.details.get("on") or entry.details.get("starts_on")
    try:
        return date.fromisoformat(str(value)) if value else None
    except ValueError:
        return None


def _format_details(entry: AuditEntry, requirements: Mapping[str, str]) -> dict[str, str]:
    """Format an audit entry's details in the user's language, as values for its sentence."""
    details = {name: _format_detail(name, value) for name, value in entry.details.items()}
    details["subject"] = subject_label(entry, requirements)
    # Older merges and splits have only the code of the other organisation.
    details |= {side: details[f"{side}_name"] for side in ("from", "into") if f"{side}_name" in details}
    if "institution" in details:
        details["institution"] = requirements.get(details["institution"], details["institution"])
    if entry.verb == "orgs.describe":
        details["differences"] = _differences(entry.details)
    return details


def _format_detail(name: str, value: Any) -> str:
    """Format one detail: codes become labels, lists are joined."""
    if name in detail_formatters() and isinstance(value, str):
        return detail_formatters()[name](value)
    if name == "changed" and isinstance(value, list):
        return gettext(", ").join(gettext(label_detail(str(one))) for one in value)
    if name == "is_workday":
        return gettext("a working day") if value else gettext("a day off")
    return str(value)


def _differences(details: Mapping[str, Any]) -> str:
    """Format the changed fields in an audit entry's details, as in "Telephone of the office: 1 → 2"."""
    pairs = ((name, pair) for name, pair in details.items() if isinstance(pair, list) and len(pair) == 2)
    changes = [f"{gettext(FIELD_LABELS.get(name, name))} {old or '—'} → {new or '—'}" for name, (old, new) in pairs]
    return gettext("; ").join(changes)


def _kind(code: str) -> str:
    """Return the label for the audit detail "kind", which is a kind of organisation or of post."""
    if code in Kind.values:
        return str(Kind(code).label)
    return str(PostKind(code).label) if code in PostKind.values else code


def _category(code: str) -> str:
    return str(Category(code).label) if code in Category.values else code


def _ground(code: str) -> str:
    return str(GROUND_LABELS[Ground(code)]) if code in Ground.values else code


@cache
def detail_formatters() -> dict[str, Callable[[str], str]]:
    """Return the functions that turn coded audit details into readable text, keyed by the detail's name."""
    return {
        "kind": _kind,
        "category": _category,
        "ground": _ground,
        "ending": lambda code: str(ENDING_LABELS.get(code, code)),
        "occurrence": format_period,
        "what": lambda code: gettext(label_detail(code)),
        "on": lambda text: format_day(date.fromisoformat(text)),
    }


class RawChange(NamedTuple):
    """A changed field with its old and new values, as stored in the audit trail."""

    name: str
    before: Any
    after: Any


class Change(NamedTuple):
    """A changed field's label with its old and new values, formatted for display."""

    label: str
    before: str
    after: str


class PastValue(NamedTuple):
    """A field's label and its formatted value on a past day."""

    label: str
    value: str


def list_raw_changes(entry: AuditEntry) -> Iterator[RawChange]:
    """Yield the fields that an audit entry changed, whichever format its details store them in."""
    details = entry.details
    before = details.get("before")
    after = details.get("after")
    if isinstance(before, dict) and isinstance(after, dict):
        yield from (RawChange(name, before[name], after[name]) for name in before if name in after)
    if entry.verb in PAIRED_VERBS:
        yield from (
            RawChange(name, *pair) for name, pair in details.items() if isinstance(pair, list) and len(pair) == 2
        )
    if entry.verb in NAMED_CHANGES:
        name, old, new = NAMED_CHANGES[entry.verb]
        if old in details and new in details:
            yield RawChange(name, details[old], details[new])


def effective_day(entry: AuditEntry) -> date:
    """Return the effective date stated in an audit entry, or else the day on which it was written."""
    value = entry.details.get("on") or entry.details.get("starts_on")
    try:
        return date.fromisoformat(str(value)) if value else _written_on(entry)
    except ValueError:
        return _written_on(entry)


def list_items_on(
    entries: Iterable[AuditEntry], day: date, read: Callable[[AuditEntry], Iterable[RawChange]] = list_raw_changes
) -> dict[str, Any]:
    """Reconstruct from audit entries the value that each changed field had on `day`.

    That is the new value of the last change up to `day`, or else the old value of the first later change.
    """
    values: dict[str, Any] = {}
    resolved_names: set[str] = set()
    for entry in sorted(entries, key=lambda audit_entry: (effective_day(audit_entry), audit_entry.number)):
        is_in_effect = effective_day(entry) <= day
        for name, before, after in read(entry):
            if is_in_effect:
                values[name] = after
                resolved_names.add(name)
            elif name not in resolved_names:
                values[name] = before
                resolved_names.add(name)
    return values


def _written_on(entry: AuditEntry) -> date:
    return timezone.localtime(entry.at).date()


class ChangeFormatter:
    """A formatter for the actions and changed fields of audit entries.

    Without `detailed`, it names the changed fields but hides their values.
    """

    def __init__(self, request: PageRequest, entries: Sequence[AuditEntry], *, detailed: bool = True) -> None:
        self.detailed = detailed
        # A history also tells what happened around its subject, but lists only the changes of the subject itself.
        self._subject_kind = next((entry.subject_kind for entry in entries if any(list_raw_changes(entry))), "")
        values = [change for entry in entries for change in list_raw_changes(entry)] if detailed else []
        named_values = [(change.name, value) for change in values for value in (change.before, change.after)]
        pack = find_pack(request.on)
        self.requirement_names = short_names(pack)
        place = next((entry.organization_id for entry in entries if entry.organization_id), None)
        # Names are loaded only for a user who may see people. Even then, some reasons for absence are withheld.
        self._sees_people = _may_see_people(request, place, named_values)
        people = load_people_names(named_values) if self._sees_people else {}
        excused = list_people_with_reasons(named_values)
        withheld = find_withheld_people(request.account, place, excused, request.today) if place else set()
        self.speaker = RecordChangeFormatter(people, load_duties(named_values), pack, withheld)

    def describe(self, entry: AuditEntry) -> str:
        """Describe the action of an audit entry in a sentence."""
        return describe_entry(entry, self.requirement_names)

    def list_raw(self, entry: AuditEntry) -> Iterable[RawChange]:
        """Return the fields that an audit entry changed, with their values as stored."""
        return list_raw_changes(entry)

    def label(self, name: str) -> str:
        """Return the display label of the field `name`."""
        return item_label(name, self._subject_kind)

    def changes(self, entry: AuditEntry) -> list[Change]:
        """List an audit entry's changes for display, or none if its sentence already includes them."""
        if entry.verb in VERBS_WITH_CHANGES:
            return []
        raw_changes = list(self.list_raw(entry))
        if not self.detailed:
            return [Change(self.label(change.name), "", "") for change in raw_changes]
        return [
            Change(
                self.label(change.name),
                self.format_value(change.name, change.before),
                self.format_value(change.name, change.after),
            )
            for change in raw_changes
        ]

    def items(self, values: Mapping[str, Any]) -> list[PastValue]:
        """Format field values as pairs of label and text, or return none unless `detailed` is set."""
        return (
            [PastValue(self.label(name), self.format_value(name, value)) for name, value in values.items()]
            if self.detailed
            else []
        )

    def format_value(self, name: str, value: Any) -> str:
        """Format the stored value of the field `name` for display, with a dash for an empty value."""
        if value in (None, "", [], {}) and name != "headcount":  # Without a headcount, the roll has names.
            return NOTHING
        if isinstance(value, bool):
            return gettext("yes") if value else gettext("no")
        if name in RECORD_FIELD_LABELS:
            visible_value = value if self._sees_people else withhold_people(name, value)
            return self.speaker.format_value(name, _as_day(visible_value))
        if name == "registration":
            labels = {str(key): label for key, label in REGISTRATION_LABELS.items()}
            return str(labels.get(value, value))
        formatters = detail_formatters()
        if name in formatters and isinstance(value, str):
            return str(formatters[name](value))
        return gettext(", ").join(map(str, value)) if isinstance(value, list) else str(_as_day(value))


def item_label(name: str, subject_kind: str) -> str:
    """Return the display label of the field `name` of an audited record of the kind `subject_kind`.

    A field without a known label is shown as it was noted, which is right for the questions of a form.
    """
    return find_item_label(name, subject_kind) or name


def find_item_label(name: str, subject_kind: str) -> str:
    """Return the translated label of the field `name` of a record of the kind `subject_kind`, or "" if it has none."""
    load_extensions()
    if subject_kind in INPUT_CLASSES and (label := list_labels(INPUT_CLASSES[subject_kind]).get(name)):
        return gettext(label)
    if subject_kind == "person" and name in FIELD_LABELS:
        return gettext(label_detail(name))
    if name in RECORD_FIELD_LABELS:
        return str(RECORD_FIELD_LABELS[name])
    label = FIELD_LABELS.get(name) or MORE_LABELS.get(name)
    return gettext(label) if label else ""


def _as_day(value: Any) -> Any:
    """Format an ISO date string for display, and return any other value unchanged."""
    if not isinstance(value, str) or len(value) != len("2018-05-31"):
        return value
    try:
        return format_day(date.fromisoformat(value))
    except ValueError:
        return value


def _may_see_people(request: PageRequest, place: UUID | None, named_values: Iterable[tuple[str, Any]]) -> bool:
    """Check whether `named_values` has fields that name people, and the user may see the people of `place`."""
    if place is None or not any(name in (*PEOPLE_FIELDS, "guest_names", "chair_name") for name, _value in named_values):
        return False
    return policy.may(request.account, Permission.PEOPLE_VIEW, place, on=request.today)


@dataclass(frozen=True, slots=True)
class HistoryEvent:
    """An audit entry prepared for a history page: time, author, channel, action, reason and changes.

    `on` is the effective date, if the entry states one.
    """

    at: Any
    by: str
    channel: str
    what: str
    note: str
    kind: str
    on: date | None
    changes: list[Change]
    verb: str


@dataclass(frozen=True, slots=True)
class HistoryPage:
    """One page of a record's history, with links to the next and previous pages.

    When a past day is viewed, `then` holds the record's values at the end of that day.
    """

    events: list[HistoryEvent]
    then: list[PastValue]
    next: str | None
    previous: str | None
    past: bool
    first: date | None  # The day of the earliest entry. Set only when a past day is viewed.


def build_history_page(
    request: PageRequest,
    rows: QuerySet[AuditEntry],
    *,
    detailed: bool = True,
    formatter: ChangeFormatter | None = None,
) -> HistoryPage:
    """Build one page of history from the audit entries `rows`, newest first.

    When the request views a past day, show only the entries up to then, and the values on that day.
    """
    past = request.on < request.today
    shown = rows.filter(at__lt=end_of_day(request.on)) if past else rows
    page_slice = slice_rows(shown, ("-number",), request.GET)
    # These include the entries after the viewed day, whose old values also tell what held on that day.
    latest_entries = list(rows.order_by("-number")[:MOST]) if past else []
    if formatter is None or not formatter.detailed:  # Nothing needs hiding from a user who may open the register entry.
        redact_audit_entries(request, [*page_slice.rows, *latest_entries])
    if not detailed or (formatter and not formatter.detailed):
        withhold_typed_texts(page_slice.rows)
    formatter = formatter or ChangeFormatter(request, [*page_slice.rows, *latest_entries], detailed=detailed)
    events = [_event(entry, formatter) for entry in page_slice.rows]
    return HistoryPage(
        events=events,
        then=formatter.items(list_items_on(latest_entries, request.on, formatter.list_raw)),
        **page_links(request.GET, page_slice),
        past=past,
        first=timezone.localtime(latest_entries[-1].at).date() if latest_entries else None,
    )


def _event(entry: AuditEntry, formatter: ChangeFormatter) -> HistoryEvent:
    by = gettext("the system") if entry.actor_id is None and entry.actor_name == "system" else entry.actor_name
    return HistoryEvent(
        at=entry.at,
        by=by,
        channel=str(CHANNELS[Channel(entry.channel)]) if entry.channel != Channel.WEB else "",
        what=formatter.describe(entry),
        note=reason_of(entry),
        kind="warn" if entry.verb in REMOVALS else "plain",
        on=stated_day(entry),
        changes=formatter.changes(entry),
        verb=entry.verb,
    )
