"""Compose the certificate of a person's Party membership (党员证明).

It states only what the roster holds on the day of issue. An unknown day is left out, and a membership that has ended or
is suspended is never worded as a present one.
"""

from collections.abc import Iterator
from datetime import date

from django.utils.translation import gettext, override, pgettext
from django.utils.translation import gettext_lazy as _

from taizhang.domain.orgs.models import Membership, Person
from taizhang.domain.orgs.models.person import Ending, Registration, Standing
from taizhang.domain.orgs.names import reviewers_of
from taizhang.domain.orgs.people.endings import read_departure
from taizhang.domain.orgs.tree.past_places import find_nearest_place
from taizhang.domain.reports.fields.entries import read_person
from taizhang.domain.reports.fields.scope import DOCUMENT_LANGUAGE
from taizhang.domain.reports.typesetting.document import Document, Form, Paragraph, format_day
from taizhang.kernel.errors import N_, Refused

BLANK_NUMBER = "_" * 20
STANDINGS = {Standing.FORMAL: _("a full member of the Party"), Standing.PROBATIONARY: _("a probationary Party member")}
ENDINGS = {
    Ending.MOVED_OUT: _("The membership was transferred elsewhere on {day}."),
    Ending.DIED: _("The person died on {day}."),
    Ending.LEFT_PARTY: _("The person left the Party on {day}, and is no longer a member."),
    Ending.SUSPENDED: _("The membership has been suspended since {day}."),
    Ending.UNSTATED: _("The person has not been on its roster since {day}."),
}
UNDATED_ENDINGS = {
    Registration.SUSPENDED: _("The membership is suspended."),
    Registration.EXPELLED: _("The person has left the Party, and is no longer a member."),
}


def find_certified_membership(person: Person, on: date) -> Membership:
    """Return the last membership of `person` that had begun by the day `on`, or refuse if there is none."""
    membership: Membership | None = person.memberships.filter(starts_on__lte=on).order_by("starts_on").last()
    if membership is None:
        raise Refused(
            N_("{name} has never been on the roster of a branch here."),
            N_("The organisation that holds the membership issues the certificate."),
            code="reports.no-membership",
            name=person.name,
        )
    return membership


def compose_certificate(membership: Membership, id_number: str, on: date) -> Document:
    """Compose the certificate that rests on a person's last `membership`, for the committee above to seal.

    Without `id_number`, the number is left to be written by hand.
    """
    with override(DOCUMENT_LANGUAGE):
        endings = list(_describe_endings(membership, on))
        sentences = [
            _identify(membership.person, id_number, on, is_former=bool(endings)),
            *_describe_admission(membership, on),
            _describe_standing(membership, on, is_former=bool(endings)),
            *endings,
        ]
        paragraphs = ("".join(sentences), gettext("This is hereby certified."))
        committee = _name_committee(membership, on)
        remark = gettext("Valid only with the seal of {committee}, and not for transferring a membership")
        return Document(
            Form.OFFICIAL,
            mark="",
            title=gettext("Certificate of former membership") if endings else gettext("Certificate of membership"),
            blocks=tuple(Paragraph((text,)) for text in paragraphs),
            signed_by=committee,
            signed_on=on,
            remark=remark.format(committee=committee),
        )


def _identify(person: Person, id_number: str, on: date, *, is_former: bool) -> str:
    details = read_person(person, None, on)
    opening = gettext("This is to certify: {name}") if is_former else gettext("This is to certify: Comrade {name}")
    facts = [
        opening.format(name=person.name),
        details["sex"],
        details["ethnicity"],
        gettext("born on {day}").format(day=details["born"]) if details["born"] else "",
        gettext("identity number {number}.").format(number=id_number or BLANK_NUMBER),
    ]
    return pgettext("between the details of a person", ", ").join(filter(None, facts))


def _describe_admission(membership: Membership, on: date) -> Iterator[str]:
    """Yield a sentence for each known day of joining the Party and of becoming a full member."""
    details = read_person(membership.person, None, on)
    if details["joined"]:
        yield gettext("The person joined the Party on {day}.").format(day=details["joined"])
    if details["confirmed"] and membership.standing == Standing.FORMAL:
        yield gettext("The person became a full member on {day}.").format(day=details["confirmed"])


def _describe_standing(membership: Membership, on: date, *, is_former: bool) -> str:
    branch = find_nearest_place(membership.organization_id, min(membership.ends_on or on, on))
    if is_former:
        sentence = gettext("The person was {standing} in {branch}.")
    else:
        sentence = gettext("The person is {standing}, and belongs to {branch}.")
    return sentence.format(standing=STANDINGS[Standing(membership.standing)], branch=branch.name)


def _describe_endings(membership: Membership, on: date) -> Iterator[str]:
    """Yield a sentence on how the membership ended, and one on what is known to have happened since."""
    departure = read_departure(membership, on)
    if departure is None:
        if sentence := UNDATED_ENDINGS.get(Registration(membership.person.registration)):
            yield str(sentence)
        return
    endings = {Ending(membership.ending): membership.left_on or departure.on, departure.ground: departure.on}
    for ground, day in endings.items():
        yield ENDINGS[ground].format(day=format_day(day))


def _name_committee(membership: Membership, on: date) -> str:
    """Return the name of the committee above the member's branch, or above its last place if it has ended."""
    branch = find_nearest_place(membership.organization_id, on)
    last_day = min(branch.ends_on or on, on)
    committee_id = reviewers_of([membership.organization_id], last_day)[membership.organization_id]
    return find_nearest_place(committee_id, on).name
