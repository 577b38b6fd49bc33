"""Read the steps of a definition file, with their stages and rounds.

Steps are read in two passes, because formulas can name steps and steps can name fields. `read_steps` reads what needs
only the earlier steps, and `complete_steps` adds the rest. A new key must be listed in `STEP_KEYS`, and read in one of
the two. `definitions/steps.py` explains what the keys mean. Problems are logged on the `Cursor`, and not raised (see
`files.py`).

A stage is a named group of consecutive steps. A round is a run of steps that can be repeated. For example,
`again: {after: review, log: rounds}` on the step "apply" lets it be taken again after "review". The steps from "apply"
to "review" are one round, and the log "rounds" stores the earlier ones.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from taizhang.core.rule_files.wording import Wording
from taizhang.core.rule_files.yaml_cursor import Cursor
from taizhang.domain.duties.packfile.requirements import read_share
from taizhang.domain.duties.packfile.sections import read_day
from taizhang.domain.orgs.kinds import Kind
from taizhang.domain.orgs.names import REVIEWING
from taizhang.domain.registers.definitions.articles import Article, read_article
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import NUMBERS, FieldDefinition
from taizhang.domain.registers.definitions.fillers import ABOVE, Filler, read_filler
from taizhang.domain.registers.definitions.lights import PLACEHOLDER
from taizhang.domain.registers.definitions.reader.fields import FormulaNames
from taizhang.domain.registers.definitions.reader.parts import (
    list_entries,
    read_code_of,
    read_flag,
    read_label,
    read_optional_label,
)
from taizhang.domain.registers.definitions.register import RegisterDefinition, list_round_fields
from taizhang.domain.registers.definitions.steps import (
    NEAREST,
    OWNER,
    Change,
    Interval,
    MeetingDefinition,
    MembershipChange,
    Repetition,
    StageDefinition,
    StepDefinition,
)
from taizhang.kernel.errors import N_
from taizhang.kernel.rules.formulas import FLAG

MOST_STEPS = 40
MOST_UNITS = 4000
UNITS = ("months", "days", "working_days")
STEP_KEYS = (
    *("task", "waiting", "done", "condition", "log"),
    *("by", "filled_by", "evidence", "needs_papers", "within", "due", "earliest", "latest", "between"),
    *("requires", "rests_on", "review", "if_returned", "closes", "expected", "membership", "since", "fields", "again"),
    *("meeting", "owner", "holds_up", "listed_from", "article", "place_only", "group", "proposes"),
    *("follows", "or_within", "instead_of", "only_below", "after_return"),
)
MEETING_KEYS = ("kinds", "without_committee", "about", "vote", "quorum", "may_fail")
SPOKEN_TYPES = NUMBERS | {FieldType.TEXT, FieldType.CHOICE, FieldType.DAY}

Fields = Mapping[str, FieldDefinition]


def read_steps(place: Cursor) -> dict[str, StepDefinition]:
    """Read the steps of a definition file, except their references to fields and later steps.

    `complete_steps` adds those.
    """
    entries = list_entries(place)
    if len(entries) > MOST_STEPS:
        rule = N_("There are {count} steps here.")
        remedy = N_("Define at most {most} steps.")
        place.problem(rule, remedy, code="steps", count=len(entries), most=MOST_STEPS)
    codes = [read_code_of(entry) for entry in entries]
    return {
        code: _read_step(cursor, codes[:number])
        for number, (code, cursor) in enumerate(zip(codes, entries, strict=True))
    }


def _read_step(place: Cursor, before: list[str]) -> StepDefinition:
    """Read one step of a definition file. It may wait only for the steps in `before`, which rules out cycles."""
    place.keys("label", optional=STEP_KEYS)
    evidence = place.at("evidence")
    expected = place.at("expected")
    only_below = place.at("only_below")
    # A step outside the sequence, or an alternative to another, is by default not expected of every entry.
    is_aside = place.at("between").given or place.at("instead_of").given
    return StepDefinition(
        code=place.path.rpartition(".")[2],
        label=read_label(place.at("label"), 60),
        task=read_optional_label(place.at("task"), 60),
        condition=read_optional_label(place.at("condition"), 200),
        by=read_optional_label(place.at("by"), 60),
        filled_by=read_filler(place.at("filled_by")),
        evidence=tuple(read_label(cursor, 60) for cursor in evidence.items()) if evidence.given else (),
        needs_papers=read_flag(place.at("needs_papers")),
        within=_read_interval(place.at("within"), before),
        earliest=_read_interval(place.at("earliest"), before, is_wait=True),
        latest=_read_interval(place.at("latest"), before),
        review=_read_review(place.at("review")),
        closes=read_flag(place.at("closes")),
        expected=expected.flag() if expected.given else not is_aside,
        since=_read_since(place),
        meeting=_read_meeting(place.at("meeting")),
        owner=_read_owner(place.at("owner")),
        holds_up=not place.at("holds_up").given or place.at("holds_up").flag(),
        listed_from=_read_interval(place.at("listed_from"), before),
        article=read_article(place.at("article")),
        place_only=read_flag(place.at("place_only")),
        follows=_read_follows(place.at("follows"), before),
        or_within=_read_interval(place.at("or_within"), before),
        instead_of=_read_choice(place.at("instead_of"), before),
        after_return=read_flag(place.at("after_return")),
        only_below=only_below.choices(Kind.values) if only_below.given else (),
    )


def _read_follows(place: Cursor, before: list[str]) -> tuple[tuple[str, Article | None], ...]:
    """Read a step's `follows` key: the steps that a regulation requires first, each with the article that says so."""
    if not place.given:
        return ()
    place.keys(optional=tuple(before))
    return tuple((code, read_article(place.at(code))) for code in before if place.at(code).given)


def _read_owner(place: Cursor) -> Filler | None:
    """Read a step's `owner` key, and return a `Filler` that assigns the step to a higher office, or None if unset.

    General branches and village committees do not qualify, because they have no office.
    """
    return Filler(tuple(kind.value for kind in REVIEWING)) if _read_choice(place, [ABOVE]) else None


def _read_meeting(place: Cursor) -> MeetingDefinition | None:
    """Read the meeting that a step requires, with its quorum and voting rules, or return None.

    Its kinds are not validated, because they belong to the rule pack, which changes independently of the register.
    """
    if not place.given:
        return None
    is_vote_optional = place.at("vote").given and place.at("vote").plain() == "optional"
    has_vote = is_vote_optional or read_flag(place.at("vote"))
    place.keys(optional=(*MEETING_KEYS, *(["passing"] if has_vote else [])))
    base = _read_choice(place.at("passing").at("of"), ("entitled", "present"))
    return MeetingDefinition(
        kinds=tuple(kind.text(8) for kind in place.at("kinds").items()),
        has_vote=has_vote,
        quorum=read_share(place.at("quorum"), ["article"]),
        quorum_article=read_article(place.at("quorum").at("article")),
        passing=read_share(place.at("passing"), ["of", "article"]),
        passing_article=read_article(place.at("passing").at("article")),
        of_present=base == "present",
        may_fail=read_flag(place.at("may_fail")),
        is_vote_optional=is_vote_optional,
        without_committee=tuple(kind.text(8) for kind in place.at("without_committee").items()),
        about=tuple(word.text(20) for word in place.at("about").items()),
    )


def _read_since(place: Cursor) -> date:
    return read_day(place.at("since")) if place.at("since").given else date.min


def _read_review(place: Cursor) -> str:
    """Read who confirms a step: "" for nobody, `NEAREST` for `true`, or the kind of office that is named."""
    if not place.given or place.plain() is False:
        return ""
    return NEAREST if place.plain() is True else place.choice(REVIEWING)


def _read_interval(place: Cursor, before: list[str], *, is_wait: bool = False) -> Interval | None:
    """Read a time limit or waiting time that starts with one of the steps `before`, or return None if absent.

    Only a waiting time (`is_wait`) may have the key `blocks`, and only a time limit may have the key `article`.
    """
    if not place.given:
        return None
    place.keys("after", optional=(*UNITS, "extended_by", "since", "blocks" if is_wait else "article"))
    months, days, working = (place.at(unit).whole(0, MOST_UNITS) if place.at(unit).given else 0 for unit in UNITS)
    extended_by = place.at("extended_by")
    blocks = place.at("blocks")
    extension = extended_by.text(40) if extended_by.given else ""
    after = place.at("after").choice(before)
    is_blocking = not blocks.given or blocks.flag()
    article = read_article(place.at("article"))
    return Interval(after, months, days, working, extension, is_blocking, _read_since(place), is_wait, article)


def complete_steps(
    place: Cursor, steps: Mapping[str, StepDefinition], fields: Fields, logs: Collection[str], known: FormulaNames
) -> dict[str, StepDefinition]:
    """Return `steps` completed with their references to fields, logs and other steps, read from the file."""
    definitions = {}
    for code, step in steps.items():
        here = place.at(code)
        requires = here.at("requires")
        rests_on = here.at("rests_on")
        _check_extensions(here, fields)
        definitions[code] = replace(
            _read_membership(here, step, fields, steps),
            due=_read_choice(here.at("due"), _find_codes(fields, FieldType.DAY)),
            between=_read_between(here.at("between"), place, steps),
            requires=known.read(requires, FLAG) if requires.given else None,
            rests_on=rests_on.choices([*fields, *logs]) if rests_on.given else (),
            if_returned=_read_choice(here.at("if_returned"), [each for each in steps if steps[each].closes]),
            fields=_read_own_fields(here.at("fields"), code, fields),
            log=_read_choice(here.at("log"), logs),
            again=read_repetition(place, code, steps, logs),
            group=_read_choice(here.at("group"), _find_codes(fields, FieldType.TEXT)),
            proposes=_read_proposals(here.at("proposes"), fields),
            waiting=_read_sentence(here.at("waiting"), fields, OWNER),
            done=_read_sentence(here.at("done"), fields),
        )
    return definitions


def _read_sentence(place: Cursor, fields: Fields, *others: str) -> Wording | None:
    """Read an optional message template of a step, and log a problem for each placeholder that is not allowed.

    Allowed are the names in `others` and the codes of fields with short values, but no person fields or protected
    numbers.
    """
    sentence = read_optional_label(place, 100)
    if sentence is None:
        return None
    allowed = [*others, *(code for code, field in fields.items() if field.type in SPOKEN_TYPES)]
    used = set(PLACEHOLDER.findall(sentence.zh + sentence.en))
    for name in sorted(used - set(allowed)):
        rule = N_("A sentence cannot name “{name}”.")
        place.problem(rule, N_("Available: {known}."), code="sentence", name=name, known=allowed)
    return sentence


def _read_proposals(place: Cursor, fields: Fields) -> tuple[tuple[str, str], ...]:
    """Read the pairs of fields in which a step's form prefills the first with the value of the second.

    Both fields of a pair have the same type.
    """
    if not place.given:
        return ()
    place.keys(optional=tuple(fields))
    named = [field for code, field in fields.items() if place.at(code).given]
    return tuple((field.code, place.at(field.code).choice(_find_codes(fields, field.type))) for field in named)


def _read_own_fields(place: Cursor, step: str, fields: Fields) -> tuple[str, ...]:
    """Return the codes of the fields on the form of `step`.

    These are the fields listed at `place`, and the fields whose `required_from` names the step.
    """
    typed = {code: field for code, field in fields.items() if field.typed}
    named = place.choices(typed) if place.given else ()
    return tuple(code for code, field in typed.items() if code in named or field.required_from == step)


def _read_choice(place: Cursor, known: Collection[str]) -> str:
    return place.choice(known) if place.given else ""


def _find_codes(fields: Fields, wanted: FieldType) -> list[str]:
    return [code for code, definition in fields.items() if definition.type is wanted]


def _check_extensions(place: Cursor, fields: Fields) -> None:
    """Log a problem if an interval of a step is `extended_by` anything but a field of whole numbers."""
    for key in ("within", "or_within", "earliest", "latest", "listed_from"):
        _read_choice(place.at(key).at("extended_by"), _find_codes(fields, FieldType.WHOLE))


def _read_between(place: Cursor, all_steps: Cursor, steps: Collection[str]) -> tuple[str, ...]:
    """Read a step's `between` key, which names one or two other steps.

    The step becomes possible once the first of them is taken, and stays possible until the second is taken.
    """
    if not place.given:
        return ()
    in_order = [code for code in steps if not all_steps.at(code).at("between").given]
    bounds = place.choices(in_order)
    if len(bounds) > len(("from", "until")) or [code for code in in_order if code in bounds] != list(bounds):
        rule = N_("This names the step after which it is possible, and perhaps a later one that ends this.")
        place.problem(rule, N_("Name one or two steps, in their order."), code="between")
    return bounds


def _read_membership(
    place: Cursor, step: StepDefinition, fields: Fields, steps: Mapping[str, StepDefinition]
) -> StepDefinition:
    """Return `step` with the membership change that its `membership` key defines, if any.

    The change takes effect on the day of this step, or of the step named in `since`. The step then needs confirmation,
    unless it only records a floating member's leaving or returning.
    """
    cursor = place.at("membership")
    if not cursor.given:
        return step
    cursor.keys("change", optional=("since", "person", "to", "effective", "by_committee"))
    name = cursor.at("change").choice([option.value for option in Change])
    # An unknown name has been logged. Any change will do as a substitute, so that reading can continue.
    change = Change(name) if name in list(Change) else Change.BEGINS
    until = list(steps)[: list(steps).index(step.code) + 1]
    since = _read_choice(cursor.at("since"), until) or step.code
    who = to = ""
    if change is Change.MOVES:
        who = cursor.at("person").choice(_find_codes(fields, FieldType.PERSON))
        to = cursor.at("to").choice(_find_codes(fields, FieldType.ORGANIZATION))
    elif change is Change.LEAVES:
        to = _read_choice(cursor.at("to"), _find_codes(fields, FieldType.TEXT))
    # Only the confirmation of a full member may have `effective`. For other changes no field is a valid choice.
    days = [code for code in _find_codes(fields, FieldType.DAY) if fields[code].typed and change is Change.CONFIRMED]
    effective = _read_choice(cursor.at("effective"), days)
    review = step.review or ("" if change.is_floating else NEAREST)
    membership = MembershipChange(change, since, who, to, effective, read_flag(cursor.at("by_committee")))
    return replace(step, review=review, membership=membership)


def read_stages(place: Cursor, steps: Mapping[str, StepDefinition]) -> dict[str, StageDefinition]:
    """Read a register's stages, and log a problem unless they list each ordered step exactly once, in order."""
    in_order = [code for code, step in steps.items() if not step.between]
    stages = {}
    for cursor in list_entries(place):
        cursor.keys("label", "steps")
        code = read_code_of(cursor)
        stages[code] = StageDefinition(code, read_label(cursor.at("label"), 60), cursor.at("steps").choices(in_order))
    if stages and [code for stage in stages.values() for code in stage.steps] != in_order:
        rule = N_("The stages must name each step once, in the order of the steps.")
        place.problem(rule, N_("Available: {known}."), code="stages", known=in_order)
    return stages


def read_repetition(
    all_steps: Cursor, step: str, steps: Mapping[str, StepDefinition], logs: Collection[str]
) -> Repetition | None:
    """Read a step's `again` key: the later step after which it can be repeated, and the log for past rounds."""
    place = all_steps.at(step).at("again")
    if not place.given:
        return None
    place.keys("after", "log")
    order = [code for code in steps if not all_steps.at(code).at("between").given]
    later = order[order.index(step) + 1 :] if step in order else []
    after = place.at("after").choice([code for code in later if not steps[code].closes])
    log = place.at("log").choice(logs)
    return Repetition(after, log, (step, *later[: later.index(after) + 1])) if after in later and log in logs else None


def check_rounds(root: Cursor, definition: RegisterDefinition) -> None:
    """Log a problem for each repeating step whose log cannot store a whole round."""
    for step in definition.steps.values():
        if step.again is None:
            continue
        place = root.at("steps").at(step.code).at("again")
        log = definition.logs[step.again.log]
        if log.every or log.presence or any(definition.steps[code].membership for code in step.again.steps):
            rule = N_("“again” cannot be combined with “every”, “presence” or “membership”.")
            place.problem(rule, N_("Keep one of them."), code="again")
        # The log needs every field of the round. It need not store a step's day, but a field with a step's code must be
        # a day.
        types = {code: FieldType.DAY for code in step.again.steps if code in log.fields}
        types |= {code: definition.fields[code].type for code in list_round_fields(definition, step.again)}
        for code, wanted in types.items():
            if code not in log.typed_fields or log.fields[code].type is not wanted:
                rule = N_("The log of earlier rounds needs the field “{name}” of the type {type}.")
                place.problem(rule, N_("Add it."), code="again", name=code, type=wanted.value)
