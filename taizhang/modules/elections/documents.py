"""Compose the printable documents of an election, using only the data that was entered."""

from collections.abc import Callable, Iterator, Mapping
from datetime import date

from django.utils.timezone import localdate
from django.utils.translation import gettext, override
from django.utils.translation import gettext_lazy as _
from django_stubs_ext import StrPromise

from taizhang.core.language import join_sentences
from taizhang.domain.orgs.fields import ONE_DAY
from taizhang.domain.orgs.names import placement, reviewer_of
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE
from taizhang.domain.reports.typesetting.document import Block, Document, Form, Paragraph, Roll, Table, format_day
from taizhang.kernel.errors import N_, Refused
from taizhang.modules.elections import wording
from taizhang.modules.elections.proceedings import CountedRound, Proceedings
from taizhang.modules.elections.vacancies.departures import Departures, find_departures
from taizhang.modules.elections.vacancies.rules import LEADING_POSTS

DOCUMENT_NAMES: Mapping[str, StrPromise] = {
    "request": _("Request to hold the election"),
    "result": _("Result sheet"),
    "minutes": _("Minutes of the election"),
    "report": _("Report of the result"),
}
BY_ELECTION_NAMES: Mapping[str, StrPromise] = {**DOCUMENT_NAMES, "request": _("Request to hold the by-election")}
SIGNATURE_LINE = "_" * 10
GAP = "_" * 6  # For words that the sender fills in.


def list_documents(proceedings: Proceedings) -> dict[str, StrPromise]:
    """Return the names of the documents that can be composed at the election's current stage, by kind."""
    is_ready = {"request": bool(proceedings.candidates), "result": bool(proceedings.counted)}
    names = BY_ELECTION_NAMES if proceedings.election.is_by_election else DOCUMENT_NAMES
    return {kind: name for kind, name in names.items() if is_ready.get(kind, proceedings.is_complete)}


def compose_document(proceedings: Proceedings, kind: str, on: date) -> Document:
    """Compose the election's document of the given `kind`, always in `DOCUMENT_LANGUAGE`."""
    if kind not in list_documents(proceedings):
        raise Refused(
            N_("This printout does not exist."), N_("Choose one of those on the page."), code="reports.unknown"
        )
    composers: dict[str, Callable[[Proceedings, date], Document]] = {
        "request": _compose_request,
        "result": _compose_result,
        "minutes": _compose_minutes,
        "report": _compose_report,
    }
    with override(DOCUMENT_LANGUAGE):
        return composers[kind](proceedings, on)


def _compose_request(proceedings: Proceedings, on: date) -> Document:
    election = proceedings.election
    contest = gettext(
        "{contest}: {seats} to be elected by secret ballot. The {number} proposed candidates are {names}."
    )
    departures = find_departures(proceedings) if election.is_by_election else Departures([], [])
    # Where there is no committee, the members elect these themselves.
    leaders = [str(kind.label) for kind in departures.leading_posts] if election.seats else []
    paragraphs = [join_sentences(*_describe_plan(proceedings, departures)), wording.describe_members(proceedings)]
    for name, seats in election.contests.items():
        people = proceedings.candidates.get(name, ())
        names = wording.join_names(proceedings, people)
        paragraphs.append(contest.format(contest=name.label, seats=seats, number=len(people), names=names))
    if leaders:
        plan = gettext("The committee will then meet to elect its {posts}, and report the result for approval.")
        paragraphs.append(plan.format(posts=gettext(", ").join(leaders)))
    blocks = _build_paragraphs(*paragraphs, gettext("We ask for your approval."))
    if election.is_by_election:
        posts = gettext(", ").join([*leaders, wording.name_contests(election)])
        title = gettext("Request to hold a by-election of {posts}").format(posts=posts)
    else:
        title = gettext("Request to hold an election")
    return _build_letter(proceedings, title, blocks, min(on, election.held_on))


def _describe_plan(proceedings: Proceedings, departures: Departures) -> Iterator[str]:
    """Yield the sentences with which a request says why and when the members are to vote."""
    election = proceedings.election
    facts = {"organization": proceedings.place.name, "day": format_day(election.held_on)}
    if previous := proceedings.previous_election_on:
        yield gettext("The last election was held on {day}.").format(day=format_day(previous))
    if not election.is_by_election:
        yield gettext("{organization} plans to hold its election at a meeting of its members on {day}.").format(**facts)
        return
    for person in departures.people:
        departure = gettext("{name} has not been {post} since {day}, because of {gap} (enter the reason).")
        day = format_day(person.ends_on + ONE_DAY)
        yield departure.format(name=person.name, post=person.kind.label, day=day, gap=GAP)
    if election.seats:
        vacancy = gettext("The committee has {size} seats, of which {seats} must be filled.")
        yield vacancy.format(size=election.committee_size, seats=election.seats)
    else:
        yield gettext("This post is vacant: {posts}.").format(posts=wording.name_contests(election))
    plan = gettext("{organization} plans to hold a by-election at a meeting of its members on {day}, under the rules.")
    yield plan.format(**facts)
    yield gettext("Those elected serve until the current term ends.")


def _compose_result(proceedings: Proceedings, _on: date) -> Document:
    signatures = gettext("Scrutineers: {line}  Tellers: {line}").format(line=SIGNATURE_LINE)
    blocks = (
        *(block for counted in proceedings.counted for block in _build_round(proceedings, counted)),
        *_build_paragraphs(signatures),
    )
    name = proceedings.place.name
    day = proceedings.election.held_on
    return Document(Form.PLAIN, "", str(DOCUMENT_NAMES["result"]), blocks, signed_by=name, signed_on=day)


def _compose_minutes(proceedings: Proceedings, _on: date) -> Document:
    rolls = {
        gettext("Voters who came"): [key for key in proceedings.entitled if key not in proceedings.stayed_away],
        gettext("Voters absent"): [key for key in proceedings.entitled if key in proceedings.stayed_away],
    }
    return Document(
        Form.PLAIN,
        "",
        gettext("Minutes of %(meeting)s") % {"meeting": wording.name_meeting(proceedings)},
        _build_paragraphs(*wording.write_minutes(proceedings)),
        signed_by=proceedings.place.name,
        signed_on=proceedings.election.held_on,
        rolls=tuple(Roll(label, tuple(proceedings.list_names(people))) for label, people in rolls.items() if people),
    )


def _compose_report(proceedings: Proceedings, on: date) -> Document:
    minutes = _build_paragraphs(*wording.write_minutes(proceedings))
    closing = _build_paragraphs(_ask_for_decision(proceedings))
    activity = proceedings.election.activity
    signed_on = localdate(activity.submission.submitted_at) if activity else on
    # The few winners of a by-election need no table, which would only push the signature onto a second page.
    if proceedings.election.is_by_election:
        title = gettext("Report on the result of the by-election")
        return _build_letter(proceedings, title, (*minutes, *closing), signed_on)
    blocks = (*minutes, _build_winners(proceedings), *closing)
    return _build_letter(proceedings, gettext("Report on the result of the election"), blocks, signed_on)


def _build_winners(proceedings: Proceedings) -> Table:
    rows = tuple(
        ((proceedings.members[key].label,), (str(kind.label),), (str(counted.row.number),), (str(counted.votes[key]),))
        for key, kind in proceedings.posts.items()
        if (counted := proceedings.elected.get(key))
    )
    heads = (gettext("Name of the member"), gettext("Post"), gettext("Round of voting"), gettext("Votes received"))
    return Table(heads, rows, (4, 4, 2, 2), gettext("Elected candidates"), frozenset({2, 3}))


def _ask_for_decision(proceedings: Proceedings) -> str:
    """Return the last sentence of a report. Commissioners are only put on file (支部工作条例, Art. 21)."""
    election = proceedings.election
    if not (election.is_by_election and election.seats):
        return gettext("We ask for your approval.")
    leading = [str(kind.label) for kind in LEADING_POSTS if kind in proceedings.posts.values()]
    if not leading:
        return gettext("We report the result for your files.")
    sentence = gettext("We report the commissioners for your files, and ask you to approve who was elected as {posts}.")
    return sentence.format(posts=gettext(", ").join(leading))


def _build_round(proceedings: Proceedings, counted: CountedRound) -> Iterator[Block]:
    yield Paragraph((join_sentences(wording.name_seats(counted), wording.describe_count(proceedings, counted)),))
    if counted.result:
        rows = tuple(
            ((name,), (str(votes),), (wording.describe_majority(proceedings, votes),), (outcome,))
            for name, votes, outcome in wording.list_votes(proceedings, counted)
        )
        heads = (
            gettext("Name of the member"),
            gettext("Votes received"),
            gettext("More than half?"),
            gettext("Result"),
        )
        caption = wording.name_round(counted.row.number, counted.row.contest) if len(proceedings.counted) > 1 else ""
        yield Table(heads, rows, (5, 2, 3, 3), caption, frozenset({1}))
        if counted.result.open_seats:
            yield Paragraph((join_sentences(*wording.describe_result(proceedings, counted)),))


def _build_letter(proceedings: Proceedings, title: str, blocks: tuple[Block, ...], signed_on: date) -> Document:
    """Build an official letter from the electing organisation to the office above.

    It has no red letterhead, which would need a document number and a signer.
    """
    place = proceedings.place
    day = proceedings.election.held_on
    office = placement(reviewer_of(place.organization_id, day), day)
    return Document(
        Form.OFFICIAL, "", place.name + title, blocks, addressees=office.name, signed_by=place.name, signed_on=signed_on
    )


def _build_paragraphs(*texts: str) -> tuple[Block, ...]:
    return tuple(Paragraph((text,)) for text in texts)
