"""Find the posts that a split or a change of the secretary ends, and word them for papers and pages."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from django.utils.translation import gettext

from taizhang.core.language import join_sentences
from taizhang.domain.orgs.kinds import PostKind
from taizhang.domain.orgs.models import Person, Post
from taizhang.domain.procedures.branch_changes.requests import BranchChange, ChangeRequest


class EndedPost(NamedTuple):
    """A post that a change ends, in the form in which the change's audit entry stores it."""

    person_id: str
    kind: str
    loses_seat: bool  # Whether an outgoing secretary holds no other post, and so leaves the committee.


def list_ended_posts(request: ChangeRequest, on: date) -> list[EndedPost]:
    """List the posts held on the day `on` that `request` ends, the highest first."""
    if request.change not in (BranchChange.SPLIT, BranchChange.APPOINTMENT):
        return []
    rows = Post.objects.on(on).filter(organization=request.place.organization_id).order_by("pk")
    posts = sorted(rows, key=lambda post: PostKind.values.index(post.kind))
    named = {person.pk for person in request.people}
    if request.change is BranchChange.SPLIT:
        return [EndedPost(str(post.person_id), post.kind, False) for post in posts if post.person_id in named]
    staying = {post.person_id for post in posts if post.kind != PostKind.SECRETARY}
    outgoing = [post for post in posts if post.kind == PostKind.SECRETARY and post.person_id not in named]
    return [EndedPost(str(post.person_id), post.kind, post.person_id not in staying) for post in outgoing]


def describe_ended_posts(posts: Sequence[EndedPost], branch: str) -> str:
    """Return the sentences that relieve the holders of `posts` in the organisation named `branch`, or ""."""
    people = Person.objects.filter(pk__in=[post.person_id for post in posts])
    names = {str(person.pk): person.name for person in people}
    sentences = []
    for post in posts:
        if post.loses_seat:
            sentence = gettext("{name} is relieved as {post} of {branch}, and leaves its committee.")
        else:
            sentence = gettext("{name} is relieved as {post} of {branch}.")
        sentences.append(
            sentence.format(name=names.get(post.person_id, ""), post=PostKind(post.kind).label, branch=branch)
        )
    return join_sentences(*sentences)
