"""Show help topics, rules, manuals, printable guides, guided tours and the rules of requirements."""

import posixpath
from collections.abc import Sequence

from django.http import HttpResponse
from django.utils.translation import gettext

from taizhang.domain.access import policy
from taizhang.domain.access.roles import Permission
from taizhang.domain.duties.packfile.definitions import RequirementRule
from taizhang.domain.duties.packs.in_force import find_pack
from taizhang.domain.preferences.actions import dismiss_tour, is_tour_offered, offer_tour
from taizhang.kernel.errors import N_, Refused
from taizhang.web.help.chapters import load_chapters
from taizhang.web.help.manuals import POSTS_WITH_MANUAL, build_manual, find_picture, group_by_chapter
from taizhang.web.help.rules import Rule, get_rule, load_rule_pages
from taizhang.web.help.search import search_help
from taizhang.web.help.topics import MEMBER, HelpText, Post, list_topics_for_post, load_posts, load_topics
from taizhang.web.help.topics import get_post as find_post
from taizhang.web.help.topics import get_topic as find_topic
from taizhang.web.ui.http import see_other, show_message
from taizhang.web.ui.pages import PageRequest, page, render_page, signed_in_account

SESSION_KEY = "tours"  # The session key under which the offers of tours are remembered.


@page(public=True)
def index(request: PageRequest) -> HttpResponse:
    """Show the results of a search, or else all rules and topics, with the topics of the user's posts first."""
    sought = request.GET.get("q", "").strip()[:80]
    own_posts = list_own_posts(request)
    own_codes = {help_topic.code for post in own_posts for help_topic in list_topics_for_post(post.code)}
    topics = load_topics()
    context = {
        "sought": sought,
        "mine": [help_topic for help_topic in topics if help_topic.code in own_codes],
        "others": [help_topic for help_topic in topics if help_topic.code not in own_codes],
        "group_by_chapter": group_by_chapter,
        "hits": search_help(sought, _list_requirements(request)) if sought else [],
        "rule_chapters": _list_rule_chapters(),
        "own": own_posts,
        "posts": load_posts(),
        "manuals": [post for post in load_posts() if post.code in POSTS_WITH_MANUAL],
    }
    return render_page(request, "help/index.html", context)


@page(public=True)
def topic(request: PageRequest, code: str) -> HttpResponse:
    """Show one question with its steps and its rules."""
    help_topic = find_topic(code)
    if help_topic is None:
        raise unknown_page_error(code)
    related = [other for other in load_topics() if set(other.posts) & set(help_topic.posts) and other is not help_topic]
    concerned = [post for post in load_posts() if post.code in help_topic.posts]
    own_posts = list_own_posts(request)
    picture = next(filter(None, (find_picture(post.code, code) for post in own_posts)), "")
    context = {
        "topic": help_topic,
        "rules": [get_rule(reference) for reference in help_topic.rules],
        "near": related[:6],
        "concerned": concerned,
        "own": own_posts,
        "picture": picture,
    }
    return render_page(request, "help/topic.html", context)


@page(public=True)
def rules(request: PageRequest, code: str) -> HttpResponse:
    """Show a page of rules from the manual, with the topics that refer to it."""
    sections = load_rule_pages().get(code)
    if sections is None:
        raise unknown_page_error(code)
    topics = [each for each in load_topics() if any(get_rule(reference).page == code for reference in each.rules)]
    return render_page(request, "help/rules.html", {"rules": sections, "topics": topics})


@page(public=True)
def guide(request: PageRequest, code: str) -> HttpResponse:
    """Show a post's printable two-page guide: an introduction, and the topics that it needs most."""
    return render_page(request, "help/guide.html", {"post": _get_post(code)})


@page(public=True)
def manual(request: PageRequest, code: str) -> HttpResponse:
    """Show all topics of a post in chapters and with pictures, to read or to print for a training day."""
    if code not in POSTS_WITH_MANUAL:
        raise unknown_page_error(code)
    context = {"post": _get_post(code), "chapters": build_manual(code), "get_rule": get_rule}
    return render_page(request, "help/manual.html", context)


def list_own_posts(request: PageRequest) -> list[Post]:
    """List the kinds of user (`Post`) in the help that match the user's roles.

    A user without a role counts as "member". The list is empty if nobody is signed in.
    """
    account = signed_in_account(request)
    if account is None:
        return []
    roles = {held.role.value for held in policy.held(account, request.today)} or {MEMBER}
    return [post for post in load_posts() if post.code in roles]


def unknown_page_error(name: str) -> Refused:
    """Return the refusal for a page of help that does not exist."""
    return Refused(
        N_("There is no help page on “{name}”."), N_("Choose a question from the list."), code="help.unknown", name=name
    )


def _list_rule_chapters() -> list[tuple[HelpText, list[Rule]]]:
    """List the title of each chapter with the introductions of its pages of rules."""
    return [
        (chapter.title, [get_rule(posixpath.basename(name)) for name in chapter.rules]) for chapter in load_chapters()
    ]


def _list_requirements(request: PageRequest) -> Sequence[RequirementRule]:
    """List the requirements in force, if the user may view the rule pack."""
    account = signed_in_account(request)
    if account is None or not policy.may(account, Permission.PACKS_VIEW, on=request.today):
        return []
    pack = find_pack(request.today)
    return pack.institutions if pack else []


def get_offered_tour(request: PageRequest, code: str) -> Post | None:
    """Return the post `code` if its guided tour should be offered, or None if the user has dismissed it.

    The answer is cached in the session.
    """
    post = find_post(code)
    offers = request.session.get(SESSION_KEY, {})
    if post is None:
        return None
    if code not in offers:
        offers = _remember_offer(request, code, is_tour_offered(account=request.account, posts=[code]))
    return post if offers[code] else None


@page(public=True)
def tour(request: PageRequest, code: str) -> HttpResponse:
    """Show the steps of a tour as a page."""
    return render_page(request, "help/tour.html", {"post": _get_post(code)})


@page(signed_in=True, methods=("POST",))
def ending(request: PageRequest, code: str) -> HttpResponse:
    """Dismiss a post's guided tour, so that it is no longer offered to the user."""
    post = _get_post(code)
    dismiss_tour(account=request.account, post=post.code)
    _remember_offer(request, post.code, False)
    if "X-Tour" in request.headers:
        return HttpResponse(status=204)
    show_message(
        request,
        gettext("The tour is closed. You can open it again from the help."),
        undo=f"/help/tours/{post.code}/beginning/",
    )
    return see_other(post.start)


@page(signed_in=True, methods=("POST",))
def beginning(request: PageRequest, code: str) -> HttpResponse:
    """Offer a post's guided tour again, and redirect to the page on which it begins."""
    post = _get_post(code)
    offer_tour(account=request.account, post=post.code)
    _remember_offer(request, post.code, True)
    return see_other(post.start)


def _remember_offer(request: PageRequest, code: str, offer: bool) -> dict[str, bool]:
    """Remember in the session whether a tour is offered."""
    offers: dict[str, bool] = {**request.session.get(SESSION_KEY, {}), code: offer}
    request.session[SESSION_KEY] = offers
    return offers


def _get_post(code: str) -> Post:
    post = find_post(code)
    if post is None:
        raise unknown_page_error(code)
    return post


@page(signed_in=True)
def requirement(request: PageRequest, code: str) -> HttpResponse:
    """Show the rule of a requirement in the current pack, as a full page or as a fragment."""
    pack = find_pack(request.on)
    if pack is None:
        raise unknown_page_error(code)
    try:
        rule = pack.requirement(code)
    except Refused:
        raise unknown_page_error(code) from None
    return render_page(request, "help/requirement.html", {"rules": pack, "rule": rule}, block="told")
