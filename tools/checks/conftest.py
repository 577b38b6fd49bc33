"""Set up Django for the checks, with an empty data folder and no database."""

import gc
from contextlib import ExitStack

import pytest

from taizhang.config import catalogues
from taizhang.core.app_hooks import run_all_hooks
from taizhang.web.ui.discovery import load_extensions
from tools.generate.update_schema import use_temporary_folder


def pytest_configure(config: pytest.Config) -> None:
    cleanup = ExitStack()
    config.add_cleanup(cleanup.close)
    catalogues.compile_stale()
    cleanup.enter_context(use_temporary_folder())
    run_all_hooks()
    load_extensions()  # Some checks read what the apps register.
    # The syntax trees of all sources stay in memory, so searching for garbage would take long and find little.
    gc.disable()
    cleanup.callback(gc.freeze)
