"""`./dev` starts with any Python and no library, and speaks one language."""

import ast
import json
import os
import re
import subprocess
import sys
from string import Formatter

import pytest

from taizhang.config.messages import operator_language
from tests.support.sources import list_sources
from tools.dev import commands, messages, start
from tools.dev.processes import ROOT

PACKAGE = ROOT / "tools" / "dev"
CHINESE = re.compile("[\u4e00-\u9fff]")


@pytest.mark.parametrize(("words", "code"), [([], 0), (["--help"], 0), (["dance"], 2)])
def test_it_lists_its_commands_with_nothing_but_the_standard_library(words, code):
    done = subprocess.run([sys.executable, "-B", "-S", ROOT / "dev", *words], capture_output=True, text=True)
    assert done.returncode == code, done.stderr
    assert set(re.findall(r"^  \./dev (\w+)", done.stdout, re.MULTILINE)) == set(commands.FUNCTIONS)


def test_what_runs_before_the_choice_of_a_python_has_no_newer_syntax_than_3_6():
    code = "import sys, tools.dev.start; print(*(name for name in sys.modules if name.startswith('tools.dev.')))"
    modules = subprocess.check_output([sys.executable, "-B", "-c", code], cwd=ROOT, text=True).split()
    assert "tools.dev.interpreters" in modules
    for module in modules:
        tree = ast.parse((PACKAGE / f"{module.rpartition('.')[2]}.py").read_text("utf-8"), feature_version=(3, 6))
        annotations = (getattr(node, name, None) for node in ast.walk(tree) for name in ("annotation", "returns"))
        assert not [node for node in annotations if isinstance(node, ast.Subscript | ast.BinOp)], f"Quote it: {module}"


@pytest.mark.parametrize(
    ("variables", "language"),
    [
        ({}, "en"),
        ({"LANG": "de_DE.UTF-8"}, "en"),
        ({"LANG": "zh_CN.UTF-8"}, "zh-hans"),
        ({"LANG": "zh_TW.UTF-8"}, "zh-hant"),
        ({"LANG": "zh_CN.UTF-8", "LC_ALL": "C"}, "en"),
        ({"LANG": "zh_CN.UTF-8", "TAIZHANG_LANGUAGE": "en"}, "en"),
        ({"TAIZHANG_LANGUAGE": "zh-hans"}, "zh-hans"),
    ],
)
def test_it_and_the_product_speak_english_unless_chinese_is_asked_for(variables, language, capsys):
    os.environ.update(variables)
    start.main([])
    assert (bool(CHINESE.search(capsys.readouterr().out)), operator_language()) == (language != "en", language)


def test_every_message_has_its_chinese_with_the_same_placeholders():
    trees = (ast.parse(path.read_text("utf-8")) for path in list_sources(PACKAGE, ".py"))
    calls = [node for tree in trees for node in ast.walk(tree) if isinstance(node, ast.Call) and node.args]
    marked = [call.args[0] for call in calls if ast.unparse(call.func) in ("N_", "say", "translate")]
    catalogue = json.loads(messages.CATALOGUE.read_text("utf-8"))
    assert {node.value for node in marked if isinstance(node, ast.Constant)} == set(catalogue)
    for pair in catalogue.items():
        english, chinese = ({field for _text, field, *_rest in Formatter().parse(text) if field} for text in pair)
        assert english == chinese, pair
