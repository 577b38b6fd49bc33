"""Find the imports that a person may see or apply."""

from collections.abc import Collection
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db.models import F, Func, IntegerField, Q, QuerySet

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.kinds import list_private_kinds
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.records.imports.import_kind import KIND as MEETINGS
from taizhang.kernel.errors import N_, Refused
from taizhang.web.registers.workbooks.previews import require_open_register
from taizhang.web.ui.pages import PageRequest
from taizhang.web.ui.shortcuts import first_or_refuse


def import_rights(request: PageRequest, permission: Permission = Permission.IMPORTS_RUN) -> dict[str, Any]:
    """Return who imports, and where."""
    where = policy.scope(request.account, permission, on=request.today)
    return {"where": where, "by": request.by, "fictional": settings.DEMO}


def visible_imports(request: PageRequest) -> QuerySet[Any]:
    """Find the person's own imports, or all for importers into the whole tree. Errors are counted, not read."""
    length = Func(F("refused"), function="jsonb_array_length", output_field=IntegerField())
    runs = ImportRun.objects.exclude(kind__in=list_private_kinds()).defer("refused").annotate(faults=length)
    is_overseer = import_rights(request)["where"].everything
    return runs if is_overseer else runs.filter(offered_by_id=request.account.person_id)


def find_readable_uploads(request: PageRequest) -> QuerySet[ImportRun]:
    """Find those imports, and the person's own uploads of the kinds that nobody else sees."""
    listed = Q(pk__in=visible_imports(request).values("pk"))
    return ImportRun.objects.filter(listed | Q(offered_by_id=request.account.person_id))


def get_import(request: PageRequest, key: UUID, kinds: Collection[str] = ()) -> ImportRun:
    """Find an import that the person may see, with its errors; else 404. Of named kinds only their own is found."""
    refusal = Refused(
        N_("This import does not exist or you do not have access to it."),
        N_("Find it in the list of imports."),
        code="imports.unknown",
    )
    own = ImportRun.objects.filter(kind__in=kinds, offered_by_id=request.account.person_id)
    runs = own if kinds else visible_imports(request).defer(None)
    run: ImportRun = first_or_refuse(runs.filter(pk=key), refusal)
    require_open_register(request, run.answers)
    return run


def get_own_import(request: PageRequest, key: UUID, kinds: Collection[str] = ()) -> ImportRun:
    """Find an import that the person uploaded: others may not apply it or see the file again."""
    run = get_import(request, key, kinds)
    if run.offered_by_id != request.account.person_id:
        raise Refused(
            N_("{name} uploaded this file. Only {name} can import it, cancel it or view it again."),
            N_("Ask {name}, or upload the file yourself."),
            code="imports.of-another",
            name=run.offered_by_name,
        )
    return run


def get_undoable_import(request: PageRequest, key: UUID, kinds: Collection[str] = ()) -> ImportRun:
    """Find an import that the person may undo."""
    run = get_import(request, key, kinds)
    return run if may_undo(request, run) else get_own_import(request, key, kinds)


def may_undo(request: PageRequest, run: ImportRun) -> bool:
    """Check this for a visible import. Only the district can undo meetings that it has approved, so it may undo all."""
    return run.kind == MEETINGS or run.offered_by_id == request.account.person_id
