"""Registries that the apps fill on first use, so that a command imports only what it needs.

An app registers its import kinds, signal receivers and so on in *hooks*: methods of its `AppConfig` whose names begin
with `provide_`. Each registry names one hook. When the registry is first used, that hook runs once in every app that
has it, in the order of the apps. The registry's contents therefore do not depend on what the process did before.

A module that a hook imports must not use a registry at import time, because the hook would then import it again.
"""

from collections.abc import Callable, Iterator, Mapping, MutableMapping
from threading import RLock
from typing import Any

from django.apps import apps
from django.dispatch import Signal

HOOK_PREFIX = "provide_"
RECEIVERS = "provide_receivers"

_lock = RLock()
_running: set[str] = set()
_finished: set[str] = set()


class Registry[Key, Value](MutableMapping[Key, Value]):
    """A dictionary that the apps fill in their method named `hook`, before it is first read or changed."""

    def __init__(self, hook: str, built_in: Mapping[Key, Value] | None = None) -> None:
        self.hook = hook
        self._items = dict(built_in or {})

    def __getitem__(self, key: Key) -> Value:
        return self._load()[key]

    def __setitem__(self, key: Key, value: Value) -> None:
        self._load()[key] = value

    def __delitem__(self, key: Key) -> None:
        del self._load()[key]

    def __iter__(self) -> Iterator[Key]:
        return iter(self._load())

    def __len__(self) -> int:
        return len(self._load())

    def _load(self) -> dict[Key, Value]:
        run_hook(self.hook)
        return self._items


class AppSignal(Signal):
    """A signal that has the apps connect their receivers before it is first sent."""

    def send(self, sender: Any, **named: Any) -> list[tuple[Callable[..., Any], Any]]:
        """Send the signal to the receivers of all apps, and return each receiver with its answer."""
        run_hook(RECEIVERS)
        return super().send(sender, **named)


def run_hook(name: str) -> None:
    """Call the method `name` of every app that has it, unless this process has done so.

    Another thread waits until all apps have finished. The hook itself may use the registry that it is filling. While
    Django is still importing the models, nothing is called.
    """
    if name in _finished or not apps.models_ready:
        return
    with _lock:
        if name in _finished or name in _running:
            return
        _running.add(name)
        try:
            for app in apps.get_app_configs():
                if provide := getattr(app, name, None):
                    provide()
        finally:
            _running.remove(name)
        _finished.add(name)


def run_all_hooks() -> None:
    """Fill every registry now. A process that runs for long calls this before its first request or job."""
    for name in list_hooks():
        run_hook(name)


def list_hooks() -> list[str]:
    """List the names of the hooks that the installed apps have."""
    return sorted({name for app in apps.get_app_configs() for name in dir(app) if name.startswith(HOOK_PREFIX)})
