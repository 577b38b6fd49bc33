"""Say into which register a workbook goes, and whose its rows are where it names nobody."""

from collections.abc import Mapping, Sequence
from typing import Any

from django.urls import reverse

from taizhang.domain.access import policy
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.files import storage
from taizhang.domain.orgs.models import ImportRun, Placement
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.domain.registers.definitions.register import RegisterDefinition
from taizhang.domain.registers.imports.rows import NEW
from taizhang.domain.registers.imports.tables.new_columns import list_lacking
from taizhang.domain.registers.imports.tables.recognition import rank_registers
from taizhang.domain.registers.models import Register
from taizhang.domain.registers.values.queries import find_version
from taizhang.web.imports.lookups import import_rights
from taizhang.web.registers.lookups import IMPORT, PUBLISH, find_keepers, require_keepers
from taizhang.web.ui.pages import PageRequest


def may_publish(request: PageRequest) -> bool:
    """Check whether the person may make and change registers."""
    return policy.may(request.account, PUBLISH, on=request.today)


def recognize_registers(request: PageRequest, run: ImportRun) -> list[RegisterDefinition]:
    """Return the registers that fit a file best, of those into which the person may import."""
    for equals in rank_registers(storage.stored(run), run.file_name, request.today):
        if permitted := [definition for definition in equals if find_keepers(request, definition, IMPORT)]:
            return permitted
    return []


def find_ended_destination(request: PageRequest, run: ImportRun, fitting: Sequence[RegisterDefinition]) -> str:
    """Return the address that asks about the register which ended last, if only ended ones fit a file."""
    last = max(fitting, key=lambda definition: definition.ends_on, default=None)
    if last is None or last.ends_on >= request.today:
        return ""
    return reverse("registers:ended_destination", args=[run.pk, last.code])


def direct_workbook(request: PageRequest, run: ImportRun, definition: RegisterDefinition) -> None:
    """Read a waiting file for a register, as that of the person's own office if that keeps the register."""
    codes = [code for code, _name in require_keepers(request, definition, IMPORT)]
    places = Placement.objects.on(request.today).filter(organization__code__in=codes).order_by("path")
    (code, top), *others = places.values_list("organization__code", "path")
    office = code if all(path.startswith(top) for _code, path in others) else ""  # of several nobody is guessed
    run.answers = {}  # what was answered for another register says nothing about this one
    import_runs.answer(run=run, answers={"register": definition.code, "organization": office}, **import_rights(request))


def describe_destination(request: PageRequest, run: ImportRun, tables: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return what the page of an import says of its register; while it waits, also what can be chosen instead."""
    if run.kind != "register":
        return {}
    is_draft = run.state == ImportState.PREVIEWED and run.answers.get(NEW)
    code = "" if is_draft else run.answers.get("register", "")
    register = find_version(code, request.today, ended=True) if code else None
    if run.state != ImportState.PREVIEWED or run.offered_by_id != request.account.person_id:
        return {"register": register} if register else {}
    definition = register.readable if register else None
    keepers = find_keepers(request, definition, IMPORT) if definition else []
    unread = (column["title"] for table in tables for column in table["columns"] if not column["meaning"])
    asked = {value for question in run.open_questions for value, _words in question["options"]}  # perhaps renamed
    return {
        "register": register,
        "registers": list(Register.objects.on(request.today).values_list("code", "title_zh")),
        "keepers": keepers,
        "office": dict(keepers).get(run.answers.get("organization", ""), ""),
        "lacking": [title for title in list_lacking(unread, definition) if title not in asked] if definition else [],
        "may_publish": may_publish(request),
    }
