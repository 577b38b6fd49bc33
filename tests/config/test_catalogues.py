"""Translation catalogues are compiled when, and only when, they changed."""

import gettext
import os
from io import BytesIO
from pathlib import Path

from babel.messages.catalog import Catalog
from babel.messages.mofile import write_mo

from taizhang.config.catalogues import compile_stale, encode_catalogue

PO = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\nmsgid "Ledger"\nmsgstr "{}"\n'


def test_compiles_what_changed(tmp_path: Path) -> None:
    source = tmp_path / "locale" / "zh_Hans" / "LC_MESSAGES" / "django.po"
    source.parent.mkdir(parents=True)
    source.write_text(PO.format("台账"), "utf-8")
    assert compile_stale(tmp_path) == [source]
    assert compile_stale(tmp_path) == []
    with source.with_suffix(".mo").open("rb") as file:
        assert gettext.GNUTranslations(file).gettext("Ledger") == "台账"
    source.write_text(PO.format("账本"), "utf-8")
    later = source.with_suffix(".mo").stat().st_mtime + 1
    os.utime(source, (later, later))
    assert compile_stale(tmp_path) == [source]


def test_a_compiled_catalogue_is_the_file_that_babel_would_write() -> None:
    catalogue = Catalog(locale="zh_Hans")
    catalogue.add("Record", "记录")
    catalogue.add("Record", "登记", context="verb")
    catalogue.add("Ledger", "台账")
    catalogue.add("Not translated", "")
    catalogue.add("Uncertain", "待定", flags=["fuzzy"])
    catalogue.add(("%(count)s day", "%(count)s days"), ("%(count)s天",))
    catalogue.add(("%(count)s week", "%(count)s weeks"), ("",), context="term")
    expected = BytesIO()
    write_mo(expected, catalogue)
    assert encode_catalogue(catalogue) == expected.getvalue()
