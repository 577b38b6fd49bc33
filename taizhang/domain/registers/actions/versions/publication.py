"""Publish a definition as the next version of its register."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Q

from taizhang.core.actions import Note, action, lock_audit_trail, note
from taizhang.core.actor import Actor
from taizhang.core.models import AuditEntry
from taizhang.core.rule_files.versions import find_published, require_highest_number
from taizhang.core.rule_files.wording import Wording
from taizhang.domain.orgs.advisory_locks import is_previewing
from taizhang.domain.registers.actions.effects.sealing import replace_sealed_names
from taizhang.domain.registers.actions.versions.announcement import announce_register
from taizhang.domain.registers.actions.versions.succession import move_entries_to_version
from taizhang.domain.registers.catalogue.year_end import describe_finishing
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.entries.issuers import find_issuer
from taizhang.domain.registers.models import (
    Entry,
    EntryQuerySet,
    LogRow,
    Register,
    Rollover,
    RolloverOutcome,
    StepTaken,
)
from taizhang.domain.registers.values.stored_forms import has_cell
from taizhang.domain.registers.versions.burden import require_bearable
from taizhang.domain.registers.versions.codes import find_free_code
from taizhang.domain.registers.versions.repetition import (
    find_live_registers,
    is_next_version,
    list_overruled_fields,
    refuse_repeated,
)
from taizhang.domain.registers.versions.stored_values import Succession, match_logs, read_stored_values
from taizhang.domain.registers.versions.value_changes import Misfit
from taizhang.domain.reports.figures import SOURCES
from taizhang.kernel.errors import N_, Refused

PUBLISHED = "registers.publish"


@dataclass(frozen=True, slots=True)
class OpenEntries:
    """The number of a register's existing entries, and the data that a new version would lose.

    `hidden` holds the labels of filled fields that the version no longer shows. `unfit` counts the stored values that
    it cannot hold, and `misfits` lists the first few.
    """

    count: int
    hidden: tuple[Wording, ...] = ()
    misfits: tuple[Misfit, ...] = ()
    unfit: int = 0


def find_open_entries(definition: RegisterDefinition, on: date | None = None) -> OpenEntries:
    """Count a register's entries, and report which of their values the new `definition` would hide or reject."""
    rows: EntryQuerySet = Entry.objects.of(definition.code).active()
    count = rows.count()
    if not count:
        return OpenEntries(0)
    outcome = read_stored_values(Succession.of_all(definition, on or definition.starts_on))
    return OpenEntries(count, _find_hidden_fields(rows, definition), tuple(outcome.misfits), outcome.count)


def _find_lost_steps(rows: EntryQuerySet, definition: RegisterDefinition) -> tuple[str, ...]:
    taken = StepTaken.objects.active().filter(entry__in=rows.values("pk"))
    return tuple(sorted(set(taken.order_by().values_list("step", flat=True).distinct()) - definition.steps.keys()))


def _find_lost_logs(rows: EntryQuerySet, definition: RegisterDefinition) -> tuple[str, ...]:
    written = LogRow.objects.active().filter(entry__in=rows.values("pk"))
    used = set(written.order_by().values_list("log", flat=True).distinct()) - definition.logs.keys()
    earlier = Register.objects.filter(code=definition.code)
    moved = {old.code for register in earlier for old, _new in match_logs(register.readable or definition, definition)}
    return tuple(sorted(used - moved))


def _find_hidden_fields(rows: EntryQuerySet, definition: RegisterDefinition) -> tuple[Wording, ...]:
    """Return the labels of the latest version's fields that hold values but are missing from `definition`."""
    earlier = _find_latest(definition.code)
    if earlier is None:
        return ()
    labels = {field.label.zh for field in definition.fields.values()}
    gone = [
        field_definition
        for code, field_definition in earlier.typed_fields.items()
        if code not in definition.fields and field_definition.label.zh not in labels
    ]
    return tuple(
        field_definition.label for field_definition in gone if rows.filter(has_cell(field_definition.code)).exists()
    )


@action
def publish_register(*, definition: RegisterDefinition, follow: bool = True, by: Actor) -> Register:
    """Publish `definition` as the next version of its register. Publishing the same file again changes nothing.

    If `follow` is set, existing entries move to the new version. Otherwise they stay on their current versions.
    """
    lock_audit_trail()  # The lock prevents another version or entry from being saved in the meantime.
    same: Register | None = find_published(Register.objects.all(), definition)
    if same is not None:
        return same
    return publish_version(definition, Succession.of_all(definition, by.on) if follow else None, by)


def publish_version(definition: RegisterDefinition, succession: Succession | None, by: Actor) -> Register:
    """Validate and store a new version of a register, and move existing entries to it.

    `succession` says which entries move. If it is None, all stay on their versions. Call this within an action.
    """
    earlier = _find_latest(definition.code)
    _refuse_other_list(definition, earlier)
    require_highest_number(Register.objects.all(), definition, code="registers.version")
    _refuse_figures(definition, by.on)
    _refuse_unknown_links(definition)
    _refuse_unknown_issuer(definition, by.on)
    refuse_repeated(definition, by.on)
    if not is_previewing():  # The page of a draft shows its cost, and asks for the document.
        require_bearable(definition, earlier, by.on)
    count = Entry.objects.of(definition.code).active().count()
    if succession:
        refuse_losses(succession)
    register = _create_register(definition, by)
    update_rollovers(register, by.on)
    if definition.sensitive and definition.version > 1:
        replace_sealed_names(by=by)
    details = {"sha256": register.sha256, "entries": count, "follow": succession is not None}
    if overruled := list_overruled_fields(definition):
        details["because"] = "；".join(f"{field.label.zh}：{field.asked_because}" for field in overruled)
    if succession:
        move_entries_to_version(register, succession, by)
        details["correcting"] = succession.correcting
    note(Note(PUBLISHED, register, by, details=details))
    if definition.version == 1:
        announce_register(register, by)
    return register


def update_rollovers(register: Register, on: date) -> None:
    """Update a register's `Rollover` rows (whether it continues after a year ends) when its latest version changes.

    Rows that contradict the version's last day are deleted. The rows for this year and later get the finishing steps
    and period field of the new definition.
    """
    rollovers = Rollover.objects.filter(register_code=register.code)
    ended = Q(outcome=RolloverOutcome.ENDED)
    rollovers.filter((~ended & Q(year__gte=register.ends_on.year)) | (ended & ~Q(last_on=register.ends_on))).delete()
    rollovers.filter(year__gte=on.year).update(**describe_finishing(register.definition))


def is_correction(register: Register) -> bool:
    """Return whether a register version was published from the settings page.

    If such a version changes a field's unit, the stored numbers keep their digits and are read in the new unit.
    """
    return AuditEntry.objects.filter(verb=PUBLISHED, subject_id=register.pk, details__correcting=True).exists()


def refuse_losses(succession: Succession) -> None:
    """Refuse a new register version that lacks steps or logs which entries use, as their data would be hidden."""
    definition = succession.definition
    rows = succession.entries.active()
    if lost := _find_lost_steps(rows, definition):
        raise Refused(
            N_("Entries are at steps that version {version} does not have: {steps}."),
            N_("Keep these steps, or let the entries keep their version."),
            code="registers.lost-steps",
            version=definition.version,
            steps=_name_parts(definition, "steps", lost),
        )
    if lost := _find_lost_logs(rows, definition):
        raise Refused(
            N_("Entries have rows in logs that version {version} does not have: {logs}."),
            N_("Keep these logs, or let the entries keep their version."),
            code="registers.lost-logs",
            version=definition.version,
            logs=_name_parts(definition, "logs", lost),
        )


def _name_parts(definition: RegisterDefinition, kind: str, codes: tuple[str, ...]) -> list[str]:
    """Return "label (code)" for each of the steps or logs `codes`, using the labels of earlier versions.

    `kind` is "steps" or "logs". The code lets the author of a definition file find the item.
    """
    earlier = (register.readable for register in Register.objects.filter(code=definition.code).order_by("version"))
    labels = {code: part.label.zh for version in earlier if version for code, part in getattr(version, kind).items()}
    return [f"{labels[code]} ({code})" if code in labels else code for code in codes]


def _create_register(definition: RegisterDefinition, by: Actor) -> Register:
    return Register.objects.create(
        code=definition.code,
        version=definition.version,
        title_zh=definition.title.zh,
        title_en=definition.title.en,
        text=definition.text,
        sha256=definition.sha256,
        starts_on=definition.starts_on,
        ends_on=definition.ends_on,
        published_at=by.at,
        published_by_name=by.name,
    )


def _find_latest(code: str) -> RegisterDefinition | None:
    latest = Register.objects.filter(code=code).order_by("-version").first()
    return latest.readable if latest else None


def _refuse_other_list(definition: RegisterDefinition, earlier: RegisterDefinition | None) -> None:
    """Refuse a definition that reuses the code of an unrelated register, whose latest version is `earlier`."""
    if earlier is not None and not is_next_version(definition, earlier):
        raise Refused(
            N_(
                "The code “{name}” belongs to the register “{earlier}”, which is a different list with almost no "
                "fields in common."
            ),
            N_("Publish this one with the code “{free}” and version 1."),
            code="registers.other-list",
            earlier=earlier.title,
            name=definition.code,
            free=find_free_code(definition.code),
        )


def _refuse_unknown_links(definition: RegisterDefinition) -> None:
    """Refuse a definition with a field that links to a register which does not exist."""
    parts = (definition.fields, *(log.fields for log in definition.logs.values()))
    for field in (field for fields in parts for field in fields.values() if field.register):
        if field.register != definition.code and not Register.objects.filter(code=field.register).exists():
            raise Refused(
                N_("“{field}” links to the register “{name}”, which does not exist."),
                N_("Correct its code, or publish that register first."),
                code="registers.link-target",
                field=field.label,
                name=field.register,
            )


def _refuse_unknown_issuer(definition: RegisterDefinition, on: date) -> None:
    if definition.issued_by and find_issuer(definition, on) is None:
        raise Refused(
            N_("There is no organisation “{name}” among those you manage."),
            N_("Write the code of an office in “issued_by”."),
            code="registers.place",
            name=definition.issued_by,
        )


def _refuse_figures(definition: RegisterDefinition, on: date) -> None:
    """Refuse a register definition if one of its measures supplies a statistical figure that has another source.

    Each figure must have exactly one source.
    """
    elsewhere = dict.fromkeys(SOURCES, "")
    for register in find_live_registers(definition, on):
        elsewhere |= {
            other_measure.figure: str(register)
            for other_measure in register.definition.measures.values()
            if other_measure.figure
        }
    for measure in definition.measures.values():
        if measure.figure in elsewhere:
            raise Refused(
                N_("The figure “{figure}” is already computed from other records. {other}"),
                N_("Remove it from this measure."),
                code="registers.figure",
                figure=measure.figure,
                other=elsewhere[measure.figure],
            )
