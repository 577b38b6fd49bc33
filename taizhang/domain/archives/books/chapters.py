"""Register the chapters of a branch's book.

A module adds one in `provide_chapters`. Its function only reads, perhaps in another process, and with Chinese as the
active language. A chapter without content says in one line that nothing was recorded.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from taizhang.core.app_hooks import Registry
from taizhang.domain.access.roles import Permission
from taizhang.domain.archives.books.scope import BookScope
from taizhang.domain.reports.typesetting.book import Block

CHAPTERS: Registry[str, ChapterSource] = Registry("provide_chapters")


@dataclass(frozen=True, slots=True)
class ChapterSource:
    """A registered chapter of the work book. `read` is called only if the user has `permission` over the branch."""

    title: str
    permission: Permission
    read: Callable[[BookScope], Iterable[Block]]
    order: int


def register_chapter(key: str, source: ChapterSource) -> None:
    """Add a chapter to every work book. Chapters with a lower `order` come first."""
    CHAPTERS[key] = source


def list_chapters() -> list[ChapterSource]:
    """List the registered chapters of the work book, sorted by their `order`."""
    return sorted(CHAPTERS.values(), key=lambda source: source.order)
