"""Guard the previews of imports into sealed registers: they show stored values beside those of the file."""

from collections.abc import Mapping

from taizhang.domain.orgs.imports import storage
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.registers.models import Entry, Register
from taizhang.domain.registers.sealing import find_sealed_versions
from taizhang.web.registers.lookups import hide_sealed, note_look, require_reveal
from taizhang.web.ui.pages import PageRequest


def require_open_register(request: PageRequest, answers: Mapping[str, str]) -> None:
    """Refuse the answers of an import that name a sealed register which the person may not open."""
    code = answers.get("register", "")
    if code and code in find_sealed_versions().values():
        require_reveal(request, Register.objects.filter(code=code).latest("version"))


def note_preview(request: PageRequest, run: ImportRun) -> None:
    """Record a look at the sealed entries that the preview of an import names."""
    code = run.answers.get("register", "")
    if not code or code not in find_sealed_versions().values():
        return
    cells = [
        cell for table in storage.remembered(run).get("tables", ()) for row in table["rows"] for cell in row["cells"]
    ]
    texts = {text for cell in cells for text in (cell["text"], cell["before"]) if text}
    note_look(request, hide_sealed(request, Entry.objects.of(code).standing().filter(name__in=texts)))
