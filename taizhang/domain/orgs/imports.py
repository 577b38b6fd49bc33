"""Earlier import paths of taizhang.domain.imports, for modules that still use them.

Each file of the former package is entered into `sys.modules`. The targets are named in strings, because they lie above
this app. Only a file that keeps an earlier path may do that.
"""

import sys
from importlib import import_module

MOVED = {
    "answers": "answers",
    "cells": "cells",
    "changes": "kinds",
    "loading": "files.sheets",
    "table_views": "table_views",
    "telling_words": "checks.questions",
    "writing": "kinds",
}

for old, new in MOVED.items():
    sys.modules[f"{__name__}.{old}"] = import_module(f"taizhang.domain.imports.{new}")
