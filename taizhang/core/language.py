"""Say values of the kernel, which knows no active language, in the one that Django has activated."""

from django.conf import settings
from django.utils.translation import get_language, gettext, override
from django_stubs_ext import StrPromise

from taizhang.kernel.errors import Wordy
from taizhang.kernel.language import localize


def active_language() -> str:
    """Return the code of the active language; that of the site while translations are switched off."""
    return get_language() or settings.LANGUAGE_CODE


def in_words(value: Wordy) -> str:
    """Return a period, a name in two languages or any other value that describes itself, in the active language."""
    return value.words(active_language())


def localized(*, zh: str, en: str) -> str:
    """Choose the wording of the active language."""
    return localize(active_language(), zh=zh, en=en)


def get_space() -> str:
    """Return what stands between two sentences, or between a number and its unit; in Chinese that is nothing."""
    return "" if active_language().startswith("zh") else " "


def join_unit(number: str, unit: str) -> str:
    """Write a number with its unit, if it has one."""
    return get_space().join(filter(None, (number, unit)))


def join_sentences(*sentences: StrPromise | str) -> str:
    """Join sentences into a paragraph."""
    return get_space().join(str(sentence) for sentence in sentences if sentence)


def in_site_language(text: str) -> str:
    """Translate a text that is to be stored, so that it does not depend on the language of the user who acts."""
    with override(settings.LANGUAGE_CODE):
        return gettext(text)
