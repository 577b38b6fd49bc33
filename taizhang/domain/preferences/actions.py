"""Store what people choose for themselves: saved filters, language and tours."""

import secrets
from collections.abc import Collection
from datetime import timedelta
from uuid import UUID

from django.db import transaction

from taizhang.core.actions import Note, action, note
from taizhang.core.actor import Actor
from taizhang.core.statements import prepare_all
from taizhang.core.trusted_day import find_clock_jump
from taizhang.domain.access.models import Account
from taizhang.domain.orgs.models import Organization
from taizhang.domain.preferences.models import ReadingLanguage, SavedFilter, Tour
from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.identity import has_personal_number, is_personal_query
from taizhang.kernel.text.characters import refuse_hidden_characters

LONGEST_NAME = 60
LONGEST_QUERY = 2000
MAX_FILTERS = 40
UNDO_FOR = timedelta(days=1)  # then what was taken away is deleted for good
LINK_BYTES = 24  # of a link that cannot be guessed


@transaction.atomic
def save_filter(*, id: UUID, account: Account, address: str, name: str, query: str, by: Actor) -> SavedFilter:
    """Save the conditions of a list under a name; sending it twice is harmless, the same name again replaces them.

    It is a personal convenience and leaves no note in the audit trail.
    """
    name = _clean_name(name)
    _refuse_personal_number(is_personal_query(query))
    if len(query) > LONGEST_QUERY:
        raise Refused(
            N_("These conditions are too long to save: {length} characters, maximum {limit}."),
            N_("Remove some of the conditions first."),
            code="preferences.query-length",
            length=len(query),
            limit=LONGEST_QUERY,
        )
    Account.objects.select_for_update(of=("self",)).get(pk=account.pk)  # two windows at once: one after the other
    _delete_removed(account, by)
    filters = SavedFilter.objects.kept().of(account)
    saved = filters.filter(address=address, name=name).first() or SavedFilter.objects.of(account).filter(pk=id).first()
    if saved is None:
        _refuse_many(filters.filter(address=address).count())
        if SavedFilter.objects.filter(pk=id).exists():
            raise unknown_filter()
        return SavedFilter.objects.create(
            id=id, account=account, address=address, name=name, query=query, saved_at=by.at
        )
    saved.query = query
    saved.saved_at = by.at
    saved.save(update_fields=["query", "saved_at"])
    return saved


@transaction.atomic
def rename_filter(*, saved: SavedFilter, name: str) -> SavedFilter:
    """Give a filter another name."""
    saved.name = _clean_name(name)
    others = SavedFilter.objects.kept().of(saved.account).exclude(pk=saved.pk)
    _refuse_taken(others.filter(address=saved.address, name=saved.name).exists(), saved.name)
    saved.save(update_fields=["name"])
    return saved


@transaction.atomic
def set_default_filter(*, saved: SavedFilter, wanted: bool) -> SavedFilter:
    """Let its list open with a filter, or no longer; a list opens with one at most."""
    SavedFilter.objects.of(saved.account).filter(address=saved.address, is_default=True).update(is_default=False)
    saved.is_default = wanted
    saved.save(update_fields=["is_default"])
    return saved


@transaction.atomic
def remove_filter(*, saved: SavedFilter, by: Actor) -> SavedFilter:
    """Take a filter away; its link and its sharing end at once, and for a day it can be had back."""
    saved.removed_at = by.at
    saved.is_default = False
    saved.save(update_fields=["removed_at", "is_default"])
    return saved


@transaction.atomic
def restore_filter(*, saved: SavedFilter) -> SavedFilter:
    """Take the removal back."""
    others = SavedFilter.objects.kept().of(saved.account).exclude(pk=saved.pk)
    _refuse_taken(others.filter(address=saved.address, name=saved.name).exists(), saved.name)
    saved.removed_at = None
    saved.save(update_fields=["removed_at"])
    return saved


def unknown_filter() -> Refused:
    """Build one refusal for a missing filter and for another person's, so that it reveals neither."""
    return Refused(
        N_("This saved filter does not exist. It may have been deleted or is no longer shared."),
        N_("Open the list itself and choose its conditions."),
        code="preferences.unknown",
    )


def _delete_removed(account: Account, by: Actor) -> None:
    if find_clock_jump(by.on) is None:
        SavedFilter.objects.of(account).filter(removed_at__lt=by.at - UNDO_FOR).delete()


def _clean_name(name: str) -> str:
    name = " ".join(name.split())
    refuse_hidden_characters(name)
    _refuse_personal_number(has_personal_number(name))
    if not name:
        raise Refused(
            N_("A saved filter needs a name."), N_("Describe in a few words what it shows."), code="preferences.name"
        )
    if len(name) > LONGEST_NAME:
        raise Refused(
            N_("The name has {length} characters. You can save up to {limit}."),
            N_("Shorten it."),
            code="preferences.name-length",
            length=len(name),
            limit=LONGEST_NAME,
        )
    return name


def _refuse_personal_number(is_personal: bool) -> None:
    if is_personal:
        raise Refused(
            N_("A filter with an identity or telephone number cannot be saved."),
            N_("Use the person's name instead."),
            code="preferences.personal-number",
        )


def _refuse_taken(is_taken: bool, name: str) -> None:
    if is_taken:
        raise Refused(
            N_("This list already has a filter called “{name}”."),
            N_("Choose another name."),
            code="preferences.name-taken",
            name=name,
        )


def _refuse_many(count: int) -> None:
    if count >= MAX_FILTERS:
        raise Refused(
            N_("You can save up to {most} filters for one list."),
            N_("Remove one that you no longer use."),
            code="preferences.too-many",
            most=MAX_FILTERS,
        )


@action
def share_filter(*, saved: SavedFilter, organization: Organization | None, by: Actor) -> SavedFilter:
    """Share a filter with the people of an organisation; None ends the sharing."""
    if saved.shared_with_id == (organization.pk if organization else None):
        return saved
    saved.shared_with = organization
    saved.save(update_fields=["shared_with"])
    note(_note("preferences.share" if organization else "preferences.unshare", saved, by))
    return saved


@action
def link_filter(*, saved: SavedFilter, wanted: bool, by: Actor) -> SavedFilter:
    """Create a link that opens a filter, or end it. Users of the link see only what they may see anyway."""
    if wanted == bool(saved.token):
        return saved
    saved.token = secrets.token_urlsafe(LINK_BYTES) if wanted else None
    saved.save(update_fields=["token"])
    note(_note("preferences.link" if wanted else "preferences.unlink", saved, by))
    return saved


def _note(verb: str, saved: SavedFilter, by: Actor) -> Note:
    """Build an audit note with the list and the name; the conditions may hold a person's name and are left out."""
    return Note(verb, saved, by, saved.shared_with_id, label=saved.name, details={"address": saved.address})


@transaction.atomic
def choose_language(*, account: Account, code: str) -> None:
    """Remember the language in which an account reads."""
    ReadingLanguage.objects.update_or_create(account=account, defaults={"code": code})


def find_language(account: Account) -> str:
    """Return the language an account chose, or an empty text."""
    found = ReadingLanguage.objects.filter(account=account).values_list("code", flat=True).first()
    return found or ""


def find_languages(people: Collection[UUID]) -> dict[UUID, str]:
    """Return the languages that these people chose; people without a choice are left out."""
    languages = ReadingLanguage.objects.filter(account__person__in=people)
    return dict(languages.values_list("account__person_id", "code"))


@transaction.atomic
def dismiss_tour(*, account: Account, post: str) -> None:
    """Offer the tour of a post no more; doing it twice changes nothing."""
    Tour.objects.get_or_create(account=account, post=post)


@transaction.atomic
def offer_tour(*, account: Account, post: str) -> None:
    """Offer the tour of a post again."""
    Tour.objects.filter(account=account, post=post).delete()


def is_tour_offered(*, account: Account, posts: Collection[str]) -> bool:
    """Check whether the tour of one of these posts has not been dismissed yet."""
    put = prepare_all(Tour).filter(account=account.pk).fetch_column("post")
    return bool(set(posts) - set(put))
