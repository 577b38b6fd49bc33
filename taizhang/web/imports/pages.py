"""The pages of one import, from its preview to its undoing. A kind with its own permission subclasses them."""

import tempfile
from collections.abc import Callable
from typing import Any, ClassVar
from uuid import UUID

from django.http import FileResponse, HttpResponse, HttpResponseBase, HttpResponseRedirect
from django.urls import URLPattern, path, reverse
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext

from taizhang.domain.access.roles import Permission
from taizhang.domain.imports.actions import import_runs
from taizhang.domain.imports.actions.undoing import undo_import
from taizhang.domain.imports.corrections import workbooks
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.file_formats.files import file_name
from taizhang.web.imports.forms import read_answers
from taizhang.web.imports.lookups import get_import, get_own_import, get_undoable_import, import_rights
from taizhang.web.imports.shown import refuse_stale, show_import
from taizhang.web.registers.workbooks.previews import require_open_register
from taizhang.web.ui.http import refusal_sentence, return_refusal, show_message
from taizhang.web.ui.lists.exports import XLSX_TYPE
from taizhang.web.ui.pages import PageRequest, page, render_page

READING_ROUTES = ("one", "progress", "corrections")
WRITING_ROUTES = ("answers", "application", "cancellation", "undoing")


class ImportPages:
    """Each route is the method of its name."""

    permission: ClassVar[Permission] = Permission.IMPORTS_RUN  # opens the pages, and says where the person may import
    name = "imports"  # begins the names of the routes, with their namespace
    routes: tuple[str, ...] = (*READING_ROUTES, *WRITING_ROUTES)
    kinds: tuple[str, ...] = ()  # private ones; without any, all that are not private
    template = "imports/run.html"  # extends imports/base.html
    fixed: tuple[str, ...] = ()  # answers that only the page of the upload gives
    in_background = True  # else the request waits for the import

    def build_urls(self, prefix: str) -> list[URLPattern]:
        """Return the routes below an address that ends with a slash."""
        return [
            path(
                f"{prefix}<uuid:key>/" if route == "one" else f"{prefix}<uuid:key>/{route}/",
                page(self.permission, methods=("POST",) if route in WRITING_ROUTES else ("GET",))(self._bind(route)),
                name=f"{self.name.rpartition(':')[2]}_{route}",
            )
            for route in self.routes
        ]

    def address(self, run: ImportRun, route: str = "one") -> str:
        """Return the address of a route for a run."""
        return reverse(f"{self.name}_{route}", args=[run.pk])

    def rights(self, request: PageRequest) -> dict[str, Any]:
        """Return who imports, and where."""
        return import_rights(request, self.permission)

    def build_context(self, request: PageRequest, run: ImportRun) -> dict[str, Any]:
        """Return what imports/base.html needs."""
        addresses = {route: self.address(run, route) for route in self.routes}
        return {**show_import(request, run), "addresses": addresses, **self.describe(request, run)}

    def describe(self, request: PageRequest, run: ImportRun) -> dict[str, Any]:
        """Return what the blocks of a kind's own template need."""
        return {}

    def home(self, request: PageRequest, run: ImportRun) -> str:
        """Return where the person goes after cancelling."""
        return "/settings/?view=imports"

    def after_saving(self, request: PageRequest, run: ImportRun) -> str:
        """Return where the person goes once the import is saved, or has begun in the background."""
        return self.address(run)

    def one(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Show one import: what it would do, its progress, or its result."""
        run = import_runs.settle(run=get_import(request, key, self.kinds), by=request.by)
        return render_page(request, self.template, self.build_context(request, run))

    def progress(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Show the progress of an import, asked every second; once it has ended, reload its page."""
        run = import_runs.settle(run=get_import(request, key, self.kinds), by=request.by)
        if run.state != ImportState.APPLYING:
            return HttpResponse(headers={"HX-Redirect": self.address(run)})
        addresses = {route: self.address(run, route) for route in self.routes}
        return render_page(request, "imports/progress.html", {"run": run, "addresses": addresses})

    def answers(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Read the files again with an answer or a correction, and return to the page that it came from."""
        run = get_own_import(request, key, self.kinds)
        try:
            answers = read_answers(request.POST, run.questions)
            if answers.keys() & set(self.fixed):
                raise _fixed_error()
            require_open_register(request, answers)
            import_runs.answer(run=run, answers=answers, **self.rights(request))
        except Refused as refusal:
            return_refusal(request, refusal_sentence(refusal))
        back = request.POST.get("next", "")
        return HttpResponseRedirect(back if url_has_allowed_host_and_scheme(back, None) else self.address(run))

    def application(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Apply an import, or begin to."""
        run = get_own_import(request, key, self.kinds)
        refuse_stale(request, run)
        if self.in_background:
            import_runs.apply_in_background(run=run, **self.rights(request))
        else:
            run = import_runs.apply_in_transaction(run=run, **self.rights(request))
        return HttpResponseRedirect(self.after_saving(request, run))

    def cancellation(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Give an import up."""
        run = import_runs.cancel(run=get_own_import(request, key, self.kinds), by=request.by)
        message = gettext("The import of “%(file)s” has been cancelled. Nothing was imported.")
        show_message(request, message % {"file": run.title})
        return HttpResponseRedirect(self.home(request, run))

    def undoing(self, request: PageRequest, key: UUID) -> HttpResponse:
        """Undo a whole import."""
        run = undo_import(run=get_undoable_import(request, key, self.kinds), by=request.by)
        show_message(request, gettext("The import of “%(file)s” has been undone.") % {"file": run.title})
        return HttpResponseRedirect(self.address(run))

    def corrections(self, request: PageRequest, key: UUID) -> FileResponse:
        """Return the uploaded rows with their errors, to the person who uploaded them."""
        run = get_own_import(request, key, self.kinds)
        file = tempfile.TemporaryFile()  # noqa: SIM115  # FileResponse closes it once it is sent
        workbooks.corrections(run, file)
        file.seek(0)
        return FileResponse(file, as_attachment=True, filename=_name_corrections(run), content_type=XLSX_TYPE)

    def _bind(self, route: str) -> Callable[..., HttpResponseBase]:
        """Return a route as a function that is named after this class, as the register of pages needs it."""

        def view(request: PageRequest, key: UUID) -> HttpResponseBase:
            response: HttpResponseBase = getattr(self, route)(request, key)
            return response

        view.__module__ = type(self).__module__
        view.__qualname__ = f"{type(self).__qualname__}.{route}"
        return view


def _name_corrections(run: ImportRun) -> str:
    first, *others = run.file_name.split("、")
    named = gettext("%(file)s and %(count)s more") if others else "%(file)s"
    sent = named % {"file": first.rpartition(".")[0] or first, "count": len(others)}
    return file_name(gettext("Corrections to %(file)s") % {"file": sent} + ".xlsx")


def _fixed_error() -> Refused:
    return Refused(
        N_("This cannot be changed after the upload."), N_("Upload the file again."), code="imports.correction"
    )
