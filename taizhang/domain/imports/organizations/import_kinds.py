"""Define the kinds of import for divisions, organisations, posts, and all the lists of a district together."""

from dataclasses import replace
from functools import partial

from django.utils.translation import gettext

from taizhang.domain.imports.kinds import ImportKind
from taizhang.domain.imports.organizations.division_plan import plan_division_file, write_divisions
from taizhang.domain.imports.organizations.divisions import read_divisions
from taizhang.domain.imports.organizations.lists import read_district_kind
from taizhang.domain.imports.organizations.plan import plan_district, write_district
from taizhang.domain.imports.organizations.results import list_district_results, list_division_results
from taizhang.domain.imports.organizations.table_views import list_division_meanings, show_district, show_divisions
from taizhang.domain.imports.rosters.import_kind import ROSTER_IMPORT
from taizhang.domain.imports.table_views import Options, list_meanings

DISTRICT = "district"  # The key of the kind of import that takes several files, and recognises each by its headings.


def build_import_kinds() -> list[ImportKind]:
    """Return the kinds of import for divisions, organisations and posts, and one that combines them with rosters."""
    divisions = ImportKind(
        "divisions",
        read=lambda path, today, _fictional, answers: read_divisions(path, today, answers),
        plan=lambda listing, where, by, _lock: plan_division_file(listing, where, by.on),
        write=write_divisions,
        show=show_divisions,
        list_results=list_division_results,
        meanings=lambda _listing: list_division_meanings(),
    )
    single_lists = [divisions, _build_kind("organizations", "organization"), _build_kind("secretaries", "post")]
    district = replace(
        _build_kind(DISTRICT, subject=""),
        meanings=lambda _files: _list_all_meanings(),
        combines=(ROSTER_IMPORT.key, *(kind.key for kind in single_lists)),
    )
    return [*single_lists, district]


def _build_kind(key: str, subject: str) -> ImportKind:
    """Build an `ImportKind` for files whose tables all list `subject`, such as "post".

    If `subject` is "", each table's headings decide what it lists.
    """
    return ImportKind(
        key,
        read=partial(read_district_kind, subject),
        plan=plan_district,
        write=write_district,
        show=show_district,
        list_results=list_district_results,
        meanings=lambda _files: list_meanings(subject),
    )


def _list_all_meanings() -> Options:
    """List the fields that a column may hold in an unrecognised sheet of members, organisations or posts."""
    meanings: dict[str, str] = {}
    for subject in ("member", "organization", "post"):
        for key, title in list_meanings(subject):
            meanings.setdefault(key, title)
    meanings["name"] = gettext("Name of the person or organisation")
    return tuple(meanings.items())
