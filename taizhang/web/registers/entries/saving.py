"""The messages shown after an entry is saved. They name the entry, because the user may already be on another page."""

from collections.abc import Sequence

from django.contrib import messages
from django.utils.translation import gettext

from taizhang.core.language import in_words, join_sentences
from taizhang.domain.registers.calculation.states import load_states
from taizhang.domain.registers.catalogue.sealing import is_sealed, name_openly
from taizhang.domain.registers.models import Entry, StepTaken
from taizhang.domain.registers.steps.sentences import Standing, describe_done, describe_state
from taizhang.domain.registers.turns.lights import list_alerts
from taizhang.web.registers.entries.decisions import reveal_decisions
from taizhang.web.ui.http import show_message
from taizhang.web.ui.pages import PageRequest


class Saving:
    """A helper that reports a change to an entry, and warns if the change gave its light a new reason to be red.

    Create it before the change, so that it can note the existing reasons.
    """

    def __init__(self, request: PageRequest, entry: Entry) -> None:
        self._request = request
        self._earlier_reasons = _list_red_reasons(request, entry)
        self._entry_id = entry.pk

    def announce(self, sentence: str) -> None:
        """Show the message `sentence`, prefixed with the entry's name.

        It is shown as a warning if the entry's warning light has a new reason to be red.
        """
        entry = Entry.objects.select_related("register").get(pk=self._entry_id)
        message = name_openly(entry) + gettext(": ") + sentence
        reasons = [reason for reason in _list_red_reasons(self._request, entry) if reason not in self._earlier_reasons]
        if reasons:
            messages.warning(self._request, join_sentences(message, _describe_light(entry, reasons)))
        else:
            show_message(self._request, message)


def describe_outcome(request: PageRequest, entry: Entry, steps: Sequence[StepTaken]) -> str:
    """Return a message on which of `steps` are now complete, followed by what the entry is waiting for, if anything."""
    entry = Entry.objects.select_related("register").get(pk=entry.pk)
    [state] = reveal_decisions(request, load_states([entry], request.today))
    done = [describe_done(state, state.definition.steps[taken.step]) for taken in steps if taken.step in state.taken]
    present = describe_state(state)
    is_news = not done or present.standing in (Standing.WAITING, Standing.RETURNED)
    texts = [sentence.text for sentence in (*done, *([present] if is_news else [])) if sentence.text]
    return gettext("{sentences}.").format(sentences=gettext("; ").join(texts)) if texts else gettext("Saved.")


def announce_outcome(request: PageRequest, entry: Entry, steps: Sequence[StepTaken]) -> None:
    """Show a message with the entry's name, which of `steps` are now complete, and what the entry is waiting for."""
    show_message(request, name_openly(entry) + gettext(": ") + describe_outcome(request, entry, steps))


def _list_red_reasons(request: PageRequest, entry: Entry) -> list[str]:
    if "red" not in entry.register.definition.lights:
        return []
    [state] = load_states([entry], request.today)
    return [in_words(alert.sentence) for alert in list_alerts(state) if alert.colour == "red"]


def _describe_light(entry: Entry, reasons: list[str]) -> str:
    """Return a sentence that explains why an entry's warning light is red.

    For a confidential entry the `reasons` are omitted, because they can quote its values.
    """
    if is_sealed(entry.register_id):
        return gettext("Its light is now red. Open the entry to see why.")
    listed = gettext("; ").join(reason.rstrip(".。") for reason in reasons)
    return gettext("Its light is now red: {reasons}.").format(reasons=listed)
