"""The cache of counters that all processes share."""

from django.core.cache.backends.filebased import FileBasedCache


class CounterCache(FileBasedCache):
    """A file cache that forgets nothing before its time; the nightly retention deletes what has expired."""

    def _cull(self) -> None:
        """Keep all entries: Django would delete a random third of a full cache, counts of wrong codes among them."""
