"""A command imports no page; what the apps add to pages is found when something first reads it."""

import json
import subprocess
import sys
from fnmatch import filter as match

import pytest

pytestmark = pytest.mark.slow
ONLY_FOR_PAGES = (
    "taizhang.modules.*.extensions",
    "taizhang.modules.*.additions",
    "taizhang.modules.*.asking",
    "taizhang.modules.*.concerns",
    "taizhang.*.views",
    "taizhang.web.additions",
    "taizhang.web.home.*",
    "taizhang.web.search.*",
)
PROGRAM = """
import gc, json, sys
import django

gc.disable()
django.setup()
of_command = list(sys.modules)

from taizhang.web.orgs.people.columns import list_module_columns

columns = [column.key for column in list_module_columns()]
print(json.dumps([of_command, columns, list(sys.modules)]))
"""


def test_additions_to_pages_are_imported_at_their_first_use():
    of_command, columns, of_page = json.loads(subprocess.check_output([sys.executable, "-c", PROGRAM]))
    assert [name for pattern in ONLY_FOR_PAGES for name in match(of_command, pattern)] == []
    assert {"taizhang.web.access.receivers", "taizhang.modules.learning.receivers"} <= set(of_command)
    assert columns == ["last_talk", "dues", "hours"]
    assert [pattern for pattern in ONLY_FOR_PAGES if not match(of_page, pattern)] == []
