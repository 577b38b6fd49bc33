"""A command imports no page, and a server has loaded what the apps add to pages before its first visitor."""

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
    "taizhang.*.urls",
    "taizhang.web.additions",
    "taizhang.web.api.*",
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

from taizhang.config.warm_up import warm_up

warm_up()
print(json.dumps([of_command, columns, list(sys.modules)]))
"""


def test_additions_to_pages_are_imported_at_their_first_use():
    of_command, columns, of_server = json.loads(subprocess.check_output([sys.executable, "-c", PROGRAM]))
    assert [name for pattern in ONLY_FOR_PAGES for name in match(of_command, pattern)] == []
    assert {"taizhang.web.access.receivers", "taizhang.modules.learning.receivers"} <= set(of_command)
    assert columns == ["last_talk", "dues", "hours"]
    assert [pattern for pattern in ONLY_FOR_PAGES if not match(of_server, pattern)] == []
