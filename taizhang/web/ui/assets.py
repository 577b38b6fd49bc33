"""The style sheets and script modules of the pages, and the static files generated from these lists."""

import json
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.staticfiles import finders
from django.core.checks import CheckMessage
from django.core.files.storage import FileSystemStorage, Storage
from whitenoise.storage import CompressedManifestStaticFilesStorage

from taizhang.kernel.system.atomic_files import replace_file

# In cascade order. Pages link them as one combined sheet, or each separately with DEBUG.
STYLE_SHEETS = (
    "tabler",
    "tokens",
    "base",
    "frame",
    "phone",
    "side",
    "menu",
    "button",
    "card",
    "item",
    "light",
    "duty",
    "bars",
    "parted",
    "figure",
    "table",
    "cards",
    "form",
    "control",
    "chip",
    "filter",
    "list",
    "tools",
    "rows",
    "reminder",
    "trail",
    "note",
    "history",
    "badge",
    "person",
    "roll",
    "quorum",
    "facts",
    "job",
    "help",
    "guide",
    "manual",
    "tour",
    "chart",
    "ceremony",
    "account",
    "me",
    "appraisal",
    "gallery",
    "search",
    "record",
    "record-screens",
    "record-answers",
    "record-review",
    "effect",
    "seat",
    "ledger",
    "decisions",
    "dues",
    "home",
    "to-do",
    "queue",
    "year",
    "year-end",
    "office",
    "calendar",
    "visits",
    "checklist",
    "pack",
    "orgs",
    "notices",
    "assignment",
    "report",
    "report-editor",
    "statistics",
    "case",
    "form-copy",
    "paper",
    "scores",
    "review",
    "review-meeting",
    "ballot",
    "booth",
    "election",
    "scheme",
    "scheme-table",
    "questions",
    "indicator-query",
    "indicator-table",
    "register-setup",
    "register-columns",
    "step-meeting",
    "register",
    "entry",
    "stages",
    "timeline",
    "cells",
    "log",
    "exam",
    "grid",
    "import",
    "import-sheet",
    "import-chip",
    "filling",
    "source-panel",
    "field",
    "wall",
    "wall-scene",
    "wall-map",
    "programme",
    "greeting",
    "print",
)
STYLES = tuple(f"css/{name}.css" for name in STYLE_SHEETS)

# A module is fetched only when something on the page matches its selector.
SCRIPT_MODULES = {
    "[data-theme-choice]": "js/theme.js",
    "[data-letters-choice]": "js/letters.js",
    "[data-chart]": "js/chart.js",
    "form[data-draft-key]": "js/autosave.js",
    "[data-typed-for]": "js/typed.js",
    "[data-pack-draft]": "js/pack-draft.js",
    "[data-baseline]": "js/baseline.js",
    "[data-roll]": "js/attendance.js",
    "form[data-appraisal-roll]": "js/appraisal-roll.js",
    "[data-quorum]": "js/quorum.js",
    "[data-help]": "js/help.js",
    "[data-tour]": "js/tour.js",
    "[data-badge]": "js/badge.js",
    "[data-onward]": "js/onward.js",
    "[data-keys]": "js/keys.js",
    "[data-palette]": "js/palette.js",
    "form[data-upload]": "js/upload.js",
    "input[data-photos]": "js/photos.js",
    "[data-select]": "js/table-select.js",
    "form[data-record]": "js/record-screens.js",
    "[data-record] [data-suggested]": "js/record-title.js",
    "[data-record-days]": "js/record-days.js",
    "[data-record-roll]": "js/record-roll.js",
    "[data-entry-folds]": "js/entry-folds.js",
    "[data-picker]": "js/picker.js",
    "[data-seek]": "js/seek-names.js",
    "[data-record-rows]": "js/record-rows.js",
    "form[data-recipients]": "js/recipients.js",
    "[data-grid]": "js/grid.js",
    "[data-sheet]": "js/sheet.js",
    "[data-reading]": "js/import-sheet.js",
    "[data-source-panel]": "js/source-panel.js",
    "[data-print]": "js/print.js",
    "[data-dial]": "js/dial.js",
    "[data-days-from]": "js/due-days.js",
    "[data-current-column]": "js/current-column.js",
    "[data-copy]": "js/copy.js",
    "[data-export]": "js/export.js",
    "[data-calendar]": "js/calendar-keys.js",
    "[data-exam-code]": "js/exam-code.js",
    "[data-exam-clock]": "js/exam-clock.js",
    "[data-exam-answer]": "js/exam-answer.js",
    "[data-wall]": "js/wall.js",
    "[data-wall-subjects]": "js/wall-subjects.js",
    "form[data-report-editor]": "js/report-editor.js",
    "[data-ballot-code]": "js/ballot-code.js",
    "[data-ballot-limit]": "js/ballot-limit.js",
    "[data-tree]": "js/tree.js",
    "[data-download-hint] ~ main [data-download]": "js/download-hint.js",
}
HTMX_CONFIG = {
    "allowEval": False,
    "includeIndicatorStyles": False,
    "historyCacheSize": 0,
    "historyRestoreAsHxRequest": False,
    "responseHandling": [
        {"code": "204", "swap": False},
        {"code": "[23]..|422", "swap": True},
        {"code": "[45]..", "swap": False, "error": True},
    ],
}
COMBINED_SHEET = "css/all.css"  # It is in the same folder as the other sheets, so that their relative URLs work.
SCRIPT_SETTINGS = "js/settings.js"  # Holds SCRIPT_MODULES and HTMX_CONFIG, which every page would otherwise repeat.
GENERATED_FILES = (COMBINED_SHEET, SCRIPT_SETTINGS)
LISTED_MODULE = r'(?P<matched>: "(?P<url>/[^"]+)")'


class HashedStorage(CompressedManifestStaticFilesStorage):  # type: ignore[misc]  # WhiteNoise ships no types
    """A static files storage that also rewrites the module URLs in js/settings.js to their hashed names."""

    patterns = (*CompressedManifestStaticFilesStorage.patterns, (SCRIPT_SETTINGS, ((LISTED_MODULE, ': "%(url)s"'),)))


class GeneratedFileFinder(finders.BaseFinder):
    """A static files finder for the combined style sheet and js/settings.js, which it generates on first use."""

    def check(self, **_more: Any) -> list[CheckMessage]:
        """Return no system check errors, because this finder has no settings."""
        return []

    def find(self, path: str, find_all: bool = False, **_more: Any) -> Any:
        """Return the absolute path of a generated file, or an empty list for any other `path`."""
        matches = [str(_generate_files() / path)] if path in GENERATED_FILES else []
        return matches if find_all or not matches else matches[0]

    def list(self, _ignore_patterns: Iterable[str] | None) -> Iterator[tuple[str, Storage]]:
        """List the generated files for `collectstatic`."""
        storage = FileSystemStorage(_generate_files())
        return ((path, storage) for path in GENERATED_FILES)


@cache
def _generate_files() -> Path:
    """Write the combined style sheet and the script settings, once in each process, and return their folder."""
    folder: Path = settings.HOME / "made"
    sheets = [Path(str(finders.find(sheet))).read_text("utf-8") for sheet in STYLES]
    _write_atomically(folder / COMBINED_SHEET, "\n".join(sheets))
    addresses = {selector: settings.STATIC_URL + path for selector, path in SCRIPT_MODULES.items()}
    modules = f"window.scriptModules = {json.dumps(addresses)};\n"
    _write_atomically(folder / SCRIPT_SETTINGS, f"{modules}Object.assign(htmx.config, {json.dumps(HTMX_CONFIG)});\n")
    return folder


def _write_atomically(file: Path, text: str) -> None:
    """Write `file` by renaming a temporary file, because other processes may be reading it."""
    file.parent.mkdir(parents=True, exist_ok=True)
    with replace_file(file) as draft:
        draft.write(text.encode())
