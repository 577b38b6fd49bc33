"""Check that what the documentation names exists: links, files, commands, variables, pictures, tests."""

import os
import re
from functools import cache
from pathlib import Path
from urllib.parse import unquote

import pytest
import yaml

from taizhang.config import cli
from taizhang.config.data_folder import KEY_LENGTHS
from taizhang.kernel.tables.limits import MOST_BYTES, MOST_COLUMNS, MOST_ROWS
from taizhang.web.help.rules import make_anchor
from tools.bundle.build import copy_documents
from tools.dev.start import COMMANDS

ROOT = Path(__file__).resolve().parents[2]
INDEX = ROOT / "docs" / "README.md"
INDEXES = [*INDEX.parent.glob("README*.md"), *INDEX.parent.glob("operations*.md")]
OPERATING = ROOT / "docs" / "operating"
RESULTS = ROOT / "tools" / "bench" / "RESULTS.md"
DOCS = sorted([*ROOT.glob("*.md"), *(ROOT / "docs").rglob("*.md"), RESULTS])
READMES = [ROOT / "README.md", ROOT / "README.zh-CN.md"]
CHINESE = ".zh-CN.md"
# The English pages that have a Chinese twin. The glossary has both languages.
PAIRED = [
    READMES[0],
    ROOT / "docs" / "burden.md",
    *(ROOT / "docs" / "configuring" / f"{name}.md" for name in ("editions", "registers", "rule-packs", "schemes")),
    *(path for path in DOCS if path.parent.name == "using" and CHINESE not in path.name and path.stem != "glossary"),
]
MOST_WORDS = 62_000  # The words are counted as `wc -w` counts them.
PLACES = ("taizhang/", "tests/", "tools/", "docs/", "deploy/", "requirements/", ".ci/")
CODE = [*sorted((ROOT / "taizhang").rglob("*.py")), *sorted((ROOT / "tools" / "dev").glob("*.py"))]
SOURCE_SUFFIXES = {"", ".py", ".po", ".html", ".js", ".sh", ".toml", ".txt", ".yaml"}
FIGURE = re.compile(r"\[(\d[^\]]*)\]\([./]*tools/bench/RESULTS\.md#([\w-]+)\)")


def short(path: Path) -> str:
    return str(path.relative_to(ROOT))


def read(path: Path) -> str:
    return path.read_text("utf-8")


def links(text: str) -> list[str]:
    """Return the targets of Markdown links and pictures, without other sites."""
    found = re.findall(r"\]\(([^)\s]+)\)", text) + re.findall(r'src="([^"]+)"', text)
    return [one for one in found if "://" not in one]


def marked(text: str) -> list[str]:
    """Return the words between backticks."""
    return re.findall(r"`([^`\n]+)`", text)


@cache
def anchors(path: Path) -> set[str]:
    """Return the anchors of a page."""
    return {make_anchor(heading) for heading in re.findall(r"^#+ (.+)$", read(path), re.MULTILINE)}


def find_broken_links(path: Path) -> list[str]:
    """Return the links of a page whose file or anchor does not exist."""
    lost = []
    for link in links(path.read_text("utf-8")):
        place, _hash, anchor = link.partition("#")
        target = (path.parent / unquote(place)).resolve() if place else path
        if not target.exists() or (anchor and anchor not in anchors(target)):
            lost.append(link)
    return lost


@pytest.mark.parametrize("path", DOCS, ids=short)
def test_every_link_leads_somewhere(path):
    assert find_broken_links(path) == []


def test_the_index_lists_every_page():
    listed = {(INDEX.parent / link).resolve() for index in INDEXES for link in links(read(index))}
    assert sorted(map(short, set(DOCS) - listed - {INDEX, *READMES})) == []


def test_the_links_of_the_documents_also_work_in_the_bundle(tmp_path):
    copy_documents(tmp_path)
    pages = [*(tmp_path / "docs").rglob("*.md"), *tmp_path.glob("README*.md"), tmp_path / short(RESULTS)]
    assert len(pages) > len(READMES) + 1
    assert [(page.name, link) for page in pages for link in find_broken_links(page)] == []


def list_sources() -> list[Path]:
    """Return the text files outside the documents that may name a page: code, messages, data and deployment files."""
    paths = [path for place in PLACES if place != "docs/" for path in (ROOT / place).rglob("*")]
    texts = [path for path in paths if path.suffix in SOURCE_SUFFIXES or path.is_relative_to(ROOT / "deploy")]
    return [ROOT / "dev", ROOT / "pyproject.toml", *(path for path in texts if path.is_file())]


def test_every_page_that_a_source_or_a_message_names_exists():
    texts = {short(path): path.read_text("utf-8", errors="ignore") for path in list_sources()}
    named = {(source, page) for source, text in texts.items() for page in re.findall(r"docs/[\w./-]+\.md", text)}
    assert ("deploy/taizhang.service", "docs/operations.zh-CN.md") in named
    assert sorted((source, page) for source, page in named if not (ROOT / page).exists()) == []


def list_results() -> dict[str, set[str]]:
    """Return the results of the benchmarks with their units, by the anchor of their section."""
    results = {}
    for section in read(RESULTS).split("\n## ")[1:]:
        heading, *lines = section.splitlines()
        rows = [line.split(" | ") for line in lines if line.startswith("| ")]
        results[make_anchor(heading)] = {row[2] for row in rows}
    return results


@pytest.mark.parametrize("path", [*READMES, OPERATING / "performance.md", OPERATING / "sizing.md"], ids=short)
def test_a_repeated_figure_links_to_the_section_that_has_it(path):
    text = read(path).replace(" 毫秒", " ms").replace(" 秒", " s").replace(" 条]", " /s]")
    figures = FIGURE.findall(text)
    results = list_results()
    assert figures
    assert [(figure, anchor) for figure, anchor in figures if not {figure, f"{figure} /s"} & results[anchor]] == []
    assert re.findall(r"\d m?s\b", FIGURE.sub("", text)) == []


@pytest.mark.parametrize("path", DOCS, ids=short)
def test_every_file_that_is_named_exists(path):
    lost = []
    for word in marked(path.read_text("utf-8")):
        if not word.startswith(PLACES) or not re.fullmatch(r"[\w./-]+", word):
            continue  # an example with <room> or a star in it is no file
        if not (ROOT / word).exists():
            lost.append(word)
    assert lost == []


@pytest.mark.parametrize(
    "name",
    [
        "tests/everywhere/burden_rules.yaml",
        "docs/developing/assumptions.yaml",
        "tests/everywhere/refusals/bad_input.yaml",
    ],
)
def test_every_test_that_is_named_as_a_proof_exists(name):
    rows = yaml.safe_load(read(ROOT / name))
    files = [path for folder in ("tests", "tools") for path in (ROOT / folder).rglob("test_*.py")]
    known = {path.name for path in files} | set(
        re.findall(r"^ *def (test_\w+)", "".join(map(read, files)), re.MULTILINE)
    )
    lost = {}
    for row, proofs in rows.items():
        named = proofs["tests"] if isinstance(proofs, dict) else proofs
        if not named or set(named) - known:
            lost[row] = sorted(set(named) - known)
    assert lost == {}


def test_every_rule_against_burdening_has_its_tests():
    rules = re.findall(r"^(\d+)\. ", read(ROOT / "docs" / "burden.md"), re.MULTILINE)
    assert [int(number) for number in rules] == list(
        yaml.safe_load(read(ROOT / "tests" / "everywhere" / "burden_rules.yaml"))
    )


def commands(text: str) -> set[str]:
    """Return the commands that a page names, e.g. "pack check": what follows `taizhang`."""
    lines = [*marked(text), *re.findall(r"^    (?:\S+/)?(taizhang .+)$", text, re.MULTILINE)]
    said = [re.sub(r"^(\./dev shell |\.venv/bin/)", "", line).partition("#")[0].strip() for line in lines]
    return {line.removeprefix("taizhang ") for line in said if re.match(r"taizhang [a-z]", line)}


@pytest.mark.parametrize("path", DOCS, ids=short)
def test_every_command_that_is_named_exists(path):
    lost = {said for said in commands(path.read_text("utf-8")) if not cli._split(said.split())[0]}
    assert lost == set()


@pytest.mark.parametrize("path", DOCS, ids=short)
def test_every_command_of_dev_that_is_named_exists(path):
    assert set(re.findall(r"\./dev ([a-z]+)", path.read_text("utf-8"))) <= COMMANDS


@cache
def variables() -> set[str]:
    """Return the environment variables that the code reads, however it spells them."""
    text = "".join(path.read_text("utf-8") for path in CODE)
    whole = set(re.findall(r"TAIZHANG_[A-Z]+(?:_[A-Z]+)*", text))
    return whole | {f"TAIZHANG_{name.upper()}_KEY" for name in KEY_LENGTHS}


@pytest.mark.parametrize("path", DOCS, ids=short)
def test_every_variable_that_is_named_is_read(path):
    assert set(re.findall(r"TAIZHANG_[A-Z_]+", path.read_text("utf-8"))) <= variables()


def test_every_variable_that_is_read_is_explained():
    said = set(re.findall(r"TAIZHANG_[A-Z_]+", (ROOT / "docs" / "operating" / "settings.md").read_text("utf-8")))
    assert variables() - said == set()


def test_every_picture_is_shown_by_both_readmes_and_described():
    pictures = {f"docs/pictures/{path.name}" for path in (ROOT / "docs" / "pictures").iterdir()}
    for path in READMES:
        images = re.findall(r'<img src="([^"]+)" alt="[^"]{5,}"', path.read_text("utf-8"))
        assert set(images) == pictures


def test_the_english_pages_do_not_grow():
    pages = [path for path in (ROOT / "docs").rglob("*.md") if CHINESE not in path.name]
    assert sum(len(read(path).split()) for path in pages) <= MOST_WORDS, "Cut a repetition for what you have added."


@pytest.mark.parametrize("path", PAIRED, ids=short)
def test_both_languages_say_the_same(path):
    """The same headings, rows of tables and commands in both languages; a change to one is a change to both."""
    english, chinese = read(path), read(path.with_suffix(CHINESE))
    for pattern in (r"^# ", r"^## ", r"^### ", r"^\|", r"^\* ", r"^\d+\. ", r"(?<=\n\n)    \S"):
        assert len(re.findall(pattern, english, re.MULTILINE)) == len(re.findall(pattern, chinese, re.MULTILINE))
    assert commands(english) == commands(chinese)
    assert numbers(english) == numbers(chinese)
    assert list_linked_pages(english) == list_linked_pages(chinese)


@pytest.mark.parametrize("path", PAIRED, ids=short)
def test_a_chinese_page_links_to_chinese_ones(path):
    targets = {(path.parent / link.partition("#")[0]).resolve() for link in links(read(path.with_suffix(CHINESE)))}
    assert [short(target) for target in targets & set(PAIRED) - {path}] == []


def list_linked_pages(text: str) -> list[str]:
    """Return the pages that a text links to, sorted, whichever their language."""
    return sorted(link.partition("#")[0].replace(".zh-CN", "") for link in links(text))


def numbers(text: str) -> list[str]:
    """Return the large numbers of a text, sorted, as its sentences may have another order."""
    return sorted(re.findall(r"(?<!\d)\d{1,3},\d{3}(?!\d)", text))


@pytest.mark.parametrize("path", sorted(set(DOCS) - set(READMES)), ids=short)
def test_every_page_begins_by_saying_whom_it_is_for(path):
    assert read(path).split("\n\n")[1].startswith("本页" if ".zh-CN" in path.name else "This page is for ")


def test_the_architecture_names_every_app_of_the_domain():
    text = (ROOT / "docs" / "developing" / "architecture.md").read_text("utf-8")
    apps = [path.parent.name for path in (ROOT / "taizhang" / "domain").glob("*/__init__.py")]
    assert [app for app in apps if not re.search(rf"\b{app}\b", text)] == []


def test_the_page_of_tables_has_the_limits_of_the_reader():
    text = (ROOT / "docs" / "using" / "importing.md").read_text("utf-8")
    assert f"{MOST_BYTES // 1024 // 1024} MB, {MOST_ROWS:,} rows, {MOST_COLUMNS} columns" in text


def test_the_licence_is_the_one_that_is_declared():
    assert 'license = "Apache-2.0 AND ' in (ROOT / "pyproject.toml").read_text("utf-8")
    licence = (ROOT / "LICENSE").read_text("utf-8")
    assert "Apache License" in licence and "END OF TERMS AND CONDITIONS" in licence


def test_both_entrances_can_be_run():
    assert os.access(ROOT / "dev", os.X_OK) and os.access(ROOT / ".ci" / "run", os.X_OK)
