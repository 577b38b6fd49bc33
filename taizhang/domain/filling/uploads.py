"""An uploaded form while it is worked on. It waits like an import, and its answers are deleted with its file."""

import os
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field
from io import BytesIO

from django.db.models import QuerySet

from taizhang.core.actor import Actor
from taizhang.domain.forms.models import BlankFile
from taizhang.domain.imports.actions.import_runs import BLANK_FORM
from taizhang.domain.imports.files import sheet_cache, storage
from taizhang.domain.orgs.models import ImportRun
from taizhang.domain.orgs.models.import_run import ImportState
from taizhang.kernel.errors import Refused
from taizhang.kernel.filling.files import read_form_file
from taizhang.kernel.filling.structure import Blank

CACHE = "form-4"  # Change it with the fields of a Blank, since an upload may wait through an upgrade.


@dataclass(slots=True)
class Draft:
    """The answers about an upload."""

    answers: dict[str, str] = field(default_factory=dict)
    recalled: dict[str, str] = field(default_factory=dict)  # those that came with a mapping
    recalled_from: str = ""  # the name of the user who saved it
    earlier: dict[str, str] = field(default_factory=dict)  # sources of the same headings in other forms
    disputed: dict[str, dict[str, str]] = field(default_factory=dict)  # the users of differing answers, by their keys
    published: str = ""  # the identifier of the published form whose choices it got
    unconfirmed: list[str] = field(default_factory=list)  # the keys of answers from a form with another title

    @property
    def taken_over(self) -> dict[str, str]:
        """The answers of the mapping that still hold."""
        return {key: answer for key, answer in self.recalled.items() if self.answers.get(key) == answer}

    def update(self, answers: Mapping[str, str]) -> None:
        """Add answers; an empty one takes the earlier one back."""
        self.answers = {key: answer for key, answer in {**self.answers, **answers}.items() if answer}
        self.unconfirmed = [key for key in self.unconfirmed if key not in answers]


def find_uploads(by: Actor) -> QuerySet[ImportRun]:
    """Find a user's forms whose files are still stored. Nobody else sees them."""
    return ImportRun.objects.filter(kind=BLANK_FORM, state=ImportState.PREVIEWED, offered_by_id=by.person_id)


def open_published(blank: BlankFile, name: str) -> ImportRun:
    """Put a published file where uploads are read, and return an unsaved upload for it. Unused files are cleared."""
    run = ImportRun(kind=BLANK_FORM, file_name=name, sha256=blank.sha256, stored=blank.sha256)
    try:
        os.utime(storage.stored(run))
    except (Refused, OSError):
        storage.keep(BytesIO(blank.content))
    return run


def load_blank(run: ImportRun) -> Blank:
    """Read the file of an upload, which is parsed only once."""
    return sheet_cache.load(storage.stored(run), CACHE, read_form_file)


def load_draft(run: ImportRun) -> Draft:
    """Read the answers about an upload."""
    return Draft(**storage.remembered(run))


def save_draft(run: ImportRun, draft: Draft) -> None:
    """Store the answers about an upload."""
    storage.remember(run, asdict(draft))
