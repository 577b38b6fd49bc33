"""Read and validate the definition file of a register.

`parse_definition` is the entry point. It reads the YAML through a `Cursor` (`core/rule_files/yaml_cursor.py`), a
position in the file that is usually called `place`. A cursor logs an invalid value and lets reading continue, so that
all problems are reported together. Code here must therefore tolerate invalid values and unknown codes.

Fields and steps refer to each other, so `read_definition` reads them in two passes. The first gives their codes and
types. The second (`read_formulas`, `complete_steps`) reads formulas and references, which may use the names in `known`.
Parties, papers and the order of days are then added, and `_check_whole` checks what spans several parts.
"""

import re
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date
from hashlib import sha256
from pathlib import Path
from typing import Any

from taizhang.core.editions import Edition, find_edition
from taizhang.core.rule_files.wording import Wording
from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.core.rule_files.yaml_syntax import LARGEST, FileRefused, Problem, ProblemLog, parse_yaml
from taizhang.domain.duties.packfile.definitions import KINDS
from taizhang.domain.duties.packfile.sections import read_code, read_day, read_issued
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import FieldDefinition
from taizhang.domain.registers.definitions.reader.days import read_day_orders
from taizhang.domain.registers.definitions.reader.fields import (
    FormulaNames,
    check_circles,
    read_checks,
    read_formulas,
    read_log,
    read_rates,
)
from taizhang.domain.registers.definitions.reader.keys import check_key, read_naming_fields, read_period
from taizhang.domain.registers.definitions.reader.lights import read_light_rules
from taizhang.domain.registers.definitions.reader.limits import check_counts, check_limits
from taizhang.domain.registers.definitions.reader.papers import read_papers
from taizhang.domain.registers.definitions.reader.parts import (
    list_entries,
    read_code_of,
    read_flag,
    read_label,
    read_optional_label,
)
from taizhang.domain.registers.definitions.reader.references import read_parties
from taizhang.domain.registers.definitions.reader.settlement import find_payment_logs
from taizhang.domain.registers.definitions.reader.steps import check_rounds, complete_steps, read_stages, read_steps
from taizhang.domain.registers.definitions.reader.values import check_sensitive, check_sums, read_fields
from taizhang.domain.registers.definitions.register import (
    Aggregate,
    GatheringFields,
    MeasureDefinition,
    Rates,
    RegisterDefinition,
)
from taizhang.domain.registers.definitions.strictness import mark_strict_fields
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.file_formats.files import decode_text
from taizhang.kernel.rules.formula_text import QUOTED
from taizhang.kernel.rules.formulas import FLAG, NUMBER, TEXT
from taizhang.kernel.text.suggestions import choose_remedy

FIGURE = re.compile(r"[a-z_]+\.[a-z_]+")
# Matches an unquoted value followed by a comma and no further key.
CUT = re.compile(r"""\b(\w+):\s+[^\s"{\[][^,{}]*,(?!\s*[\w"]+\s*:)""")
ORGANIZATION = "organization"
PERSON = "person"
LONGEST_CAP_BASIS = 300
REQUIRED = ("register", "version", "title", "basis", "valid", "of", "kept_by", "fields")
OPTIONAL = (
    "issued_by",
    "cap_basis",
    "owner_column",
    "key",
    "period",
    "journal",
    "source",
    "note",
    "add_label",
    "changes",
    "sensitive",
    "on_person_page",
    "follows_lowest_grade",
    "gatherings",
    "steps",
    "stages",
    "any_order",
    "last_steps",
    "logs",
    "rates",
    "checks",
    "days",
    "lights",
    "papers",
    "measures",
    "columns",
    "views",
    "appended",
)
VIEWS = ("board", "timeline", "chart")


class RegisterFileRefused(FileRefused):
    """The refusal of a register's definition file, with all its problems."""

    heading = N_("The register “{file}” has {count} problems, so it was not used:")
    kind = "register"


def load_definition(path: Path) -> RegisterDefinition:
    """Read the register definition at `path`, or raise `RegisterFileRefused` with every problem and its line."""
    with path.open("rb") as file:
        # One byte over the limit is enough to detect a file that is too large.
        return parse_definition(file.read(LARGEST + 1), str(path))


def check_definition(path: Path) -> list[Problem]:
    """Return every problem of the register definition file at `path`. The list is empty if the file is valid."""
    try:
        load_definition(path)
    except RegisterFileRefused as refused:
        return list(refused.problems)
    return []


def parse_definition(raw: bytes, name: str, *, stored: bool = False) -> RegisterDefinition:
    """Parse a register definition from YAML bytes, or raise `RegisterFileRefused` with every problem.

    The size limits for new definitions do not apply to a `stored` one.
    """
    log = ProblemLog(name, kind=RegisterFileRefused.kind)
    text = decode_text(raw) or ""
    root = Cursor(parse_yaml(raw, log), "", log)
    definition = None
    if root.item and not stored:
        check_counts(root)
    # A file with too many parts is not read any further.
    if root.item and not any(problem.code.endswith(".too_many") for problem in log.problems):
        definition = read_definition(root.keys(*REQUIRED, optional=OPTIONAL), text)
        definition = read_parties(root, definition)
        definition = read_papers(root.at("papers"), definition)
        definition = replace(definition, day_orders=read_day_orders(root.at("days"), definition))
        _check_whole(root, definition)
    if definition and not stored:
        check_limits(root, definition)
    if definition is None or log.problems:
        raise RegisterFileRefused(name, _explain_commas(log.sorted(), text))
    return mark_strict_fields(_add_default_rate_dates(definition))


def _explain_commas(problems: list[Problem], text: str) -> list[Problem]:
    """Replace the problems caused by an unquoted comma within {…} with one problem per line that names the comma."""
    lines = dict(enumerate(text.split("\n"), 1))
    causes = dict[int, Problem]()
    for problem in problems:
        line = lines.get(problem.line, "")
        # In `{label: one, two}`, YAML ends the label at the comma and takes "two" for a further key.
        is_cut = problem.code.endswith(".unknown_key") or (problem.code.endswith(".syntax") and "{" in line)
        if is_cut and (match := CUT.search(re.sub(QUOTED, '""', line))):
            rule = N_("Within curly brackets, a comma ends the value of “{key}”.")
            refused = Refused(rule, N_("Put the whole value in quotation marks."), code="register.comma", key=match[1])
            causes[problem.line] = Problem(problem.file, problem.line, "", refused)
    return sorted(
        [*causes.values(), *(problem for problem in problems if problem.line not in causes)],
        key=lambda problem: problem.line or len(lines),
    )


def _read_header(root: Cursor) -> dict[str, Any]:
    """Read a register's code, version, title, legal basis, notes and validity from its definition file."""
    valid = root.at("valid").keys("from", "to")
    starts_on = read_day(valid.at("from"))
    return {
        "code": read_code(root.at("register")),
        "version": root.at("version").whole(1, 10_000),
        "title": read_label(root.at("title")),
        "basis": _read_basis(root.at("basis")),
        "edition": _read_edition(root.at("basis"), starts_on),
        "source": read_optional_label(root.at("source"), 1000),
        "note": read_optional_label(root.at("note"), 1000),
        "add_label": read_optional_label(root.at("add_label"), 40),
        "changes": read_optional_label(root.at("changes"), 1000),
        "starts_on": starts_on,
        "ends_on": read_day(valid.at("to")),
    }


def read_definition(root: Cursor, text: str) -> RegisterDefinition:
    """Build a `RegisterDefinition` from parsed YAML. Problems are logged, and the result is valid only without any."""
    fields = read_fields(root.at("fields"))
    steps = read_steps(root.at("steps"))
    logs = {read_code_of(place): read_log(place) for place in list_entries(root.at("logs"))}
    rates = _read_tables(root, [*steps, *logs], fields)
    known = FormulaNames.of(fields, steps, logs, rates)
    fields = read_formulas(root.at("fields"), fields, known)
    period = read_period(root, fields)
    steps = complete_steps(root.at("steps"), steps, fields, logs, known)
    return RegisterDefinition(
        **_read_header(root),
        of_person=root.at("of").choice((ORGANIZATION, PERSON)) == PERSON,
        kept_by=root.at("kept_by").choices(KINDS),
        issued_by=root.at("issued_by").text(40) if root.at("issued_by").given else "",
        cap_basis=root.at("cap_basis").text(LONGEST_CAP_BASIS) if root.at("cap_basis").given else "",
        owner_column=root.at("owner_column").text(200) if root.at("owner_column").given else "",
        last_steps=_read_last_steps(root.at("last_steps"), steps),
        sensitive=read_flag(root.at("sensitive")),
        on_person_page=read_flag(root.at("on_person_page")),
        follows_lowest_grade=_read_graded_field(root.at("follows_lowest_grade"), fields),
        gatherings=_read_gathering_fields(root.at("gatherings"), fields),
        named_by=read_naming_fields(root, fields, period),
        period=period,
        journal=read_flag(root.at("journal")),
        fields=fields,
        steps=steps,
        stages=read_stages(root.at("stages"), steps),
        any_order=read_flag(root.at("any_order")),
        logs=logs,
        rates=rates,
        checks=read_checks(root.at("checks"), known, of_entry=True),
        day_orders=(),
        light_rules=read_light_rules(root.at("lights"), known, [*steps, *logs]),
        papers={},
        measures={read_code_of(place): _read_measure(place, known) for place in list_entries(root.at("measures"))},
        columns=root.at("columns").choices(fields) if root.at("columns").given else tuple(fields)[:6],
        views=root.at("views").choices(VIEWS) if root.at("views").given else (),
        appended=tuple(place.text(60) for place in root.at("appended").items()),
        text=text,
        sha256=sha256(text.encode()).hexdigest(),
    )


def _read_tables(root: Cursor, dated: list[str], fields: Mapping[str, FieldDefinition]) -> dict[str, Rates]:
    """Read a register's rate tables from its definition file.

    The date for looking up a rate may come from a step, a log, or a date field that is not calculated.
    """
    days = [code for code, field in fields.items() if field.type is FieldType.DAY]
    typed = [code for code in days if not root.at("fields").at(code).at("formula").given]
    return {read_code_of(place): read_rates(place, [*dated, *typed]) for place in list_entries(root.at("rates"))}


def _add_default_rate_dates(definition: RegisterDefinition) -> RegisterDefinition:
    """Return `definition` with a default `on` for each rate table that has none.

    `on` names the events whose date selects the rates for an entry. The default is the table's payment logs and the
    register's closing steps.
    """
    payments = find_payment_logs(definition)
    closing = [code for code, step in definition.steps.items() if step.closes]
    rates = {
        code: table if table.named else replace(table, on=(*sorted(payments[code]), *closing))
        for code, table in definition.rates.items()
    }
    return replace(definition, rates=rates)


def _read_basis(place: Cursor) -> Wording:
    """Read the document and clause that form a register's legal basis.

    The document is mandatory, because no organisation may be asked to keep a register that has no legal basis.
    """
    place.keys("document", optional=("clause", "issued"))
    document = place.at("document").text(200)
    clause = place.at("clause").text(60) if place.at("clause").given else ""
    words = f"{document} {clause}".strip()
    return Wording(words, words)


def _read_edition(basis: Cursor, starts_on: date) -> Edition | None:
    """Find the edition of the regulation that a register's `basis` cites.

    Without an `issued` date, it is the edition in force on `starts_on`.
    """
    return find_edition(str(basis.at("document").plain()), read_issued(basis.at("issued")), starts_on)


def _read_last_steps(place: Cursor, steps: Collection[str]) -> dict[str, str]:
    """Read the last step that each listed kind of organisation may take, keyed by kind."""
    if not place.given:
        return {}
    return {kind: step.choice(steps) for kind, step in place.keys(optional=KINDS).entries().items()}


def _read_graded_field(place: Cursor, fields: Mapping[str, FieldDefinition]) -> str:
    """Read the `follows_lowest_grade` key, or return "" if there is none.

    It is the code of the field in which an entry names an organisation that got the lowest assessment grade.
    """
    code = place.choice(fields) if place.given else ""
    if code in fields and not (fields[code].typed and fields[code].type is FieldType.ORGANIZATION):
        rule = N_("“{name}” is not an entered field of the type organization.")
        place.problem(rule, N_("Name such a field."), code="graded_field", name=code)
    return code


def _read_gathering_fields(place: Cursor, fields: Mapping[str, FieldDefinition]) -> GatheringFields | None:
    """Read the codes of the text and date fields by which gatherings are linked to an entry, or return None."""
    if not place.given:
        return None
    place.keys("named", optional=("from", "to"))
    texts = [code for code, field in fields.items() if field.typed and field.type is FieldType.TEXT]
    days = [code for code, field in fields.items() if field.typed and field.type is FieldType.DAY]
    return GatheringFields(
        named=place.at("named").choices(texts),
        first=place.at("from").choice(days) if place.at("from").given else "",
        last=place.at("to").choice(days) if place.at("to").given else "",
    )


def _read_measure(place: Cursor, known: FormulaNames) -> MeasureDefinition:
    place.keys("label", optional=("where", "figure", "distinct", *Aggregate))
    named = [candidate for candidate in Aggregate if place.at(candidate).given]
    if len(named) != 1:
        rule = N_("A measure is exactly one of {known}.")
        remedy = N_("Keep or add one.")
        place.problem(rule, remedy, code="measure", known=list(Aggregate))
    aggregate = named[0] if named else Aggregate.COUNT
    where = place.at("where")
    figure = place.at("figure")
    name = figure.text(60) if figure.given else ""
    if name and not FIGURE.fullmatch(name):
        figure.problem(
            N_("“{name}” cannot be the name of a figure."), N_("Write it as sites.completed."), code="figure", name=name
        )
    return MeasureDefinition(
        code=place.path.rpartition(".")[2],
        label=read_label(place.at("label"), 60),
        aggregate=aggregate,
        of=None if aggregate is Aggregate.COUNT or not named else known.read(place.at(aggregate), NUMBER),
        where=known.read(where, FLAG) if where.given else None,
        figure=name,
        distinct=_read_distinct(place.at("distinct"), aggregate, known),
    )


def _read_distinct(place: Cursor, aggregate: Aggregate, known: FormulaNames) -> str:
    """Read a measure's `distinct` key, the field whose different values it counts instead of entries."""
    if not place.given:
        return ""
    if aggregate is not Aggregate.COUNT:
        place.problem(N_("“distinct” is for a measure that counts."), N_("Keep one of them."), code="measure")
    return place.choice([ORGANIZATION, *(code for code, variable in known.names.items() if variable.kind is TEXT)])


def _check_whole(root: Cursor, definition: RegisterDefinition) -> None:
    """Log the problems that only the definition as a whole reveals, such as references to unknown steps."""
    for code, field_definition in definition.fields.items():
        if field_definition.required_from and field_definition.required_from not in definition.steps:
            place = root.at("fields").at(code).at("required_from")
            place.problem(
                N_("There is no step “{name}”."),
                choose_remedy("", definition.steps),
                code="step",
                name=field_definition.required_from,
                known=list(definition.steps),
            )
    # An end of `date.min` stands for an unreadable day, which has been reported already.
    if date.min < definition.ends_on < definition.starts_on:
        rule = N_("It ends on {last}, before its start date, {first}.")
        root.at("valid").problem(
            rule, N_("Correct one of the dates."), code="validity", first=definition.starts_on, last=definition.ends_on
        )
    for code, measure in definition.measures.items():
        # `choice` is called only to log a problem if the field is not one that people fill in.
        if measure.distinct in definition.fields:
            root.at("measures").at(code).at("distinct").choice(definition.typed_fields)
    check_key(root, definition)
    check_circles(root.at("fields"), definition.dependencies)
    check_sensitive(root, definition)
    check_sums(root, definition)
    check_rounds(root, definition)
