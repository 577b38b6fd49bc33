"""Constants and steps that several test files share."""

import pytest

from taizhang.kernel.tables.cells import Sheet
from taizhang.kernel.tables.sheets import find_tables, outline_tables
from taizhang.kernel.tables.vocabulary import Item

COLUMNS = (Item("name", "楼院"), Item("budget", "预算"), Item("households", "户数"))
HEADS = ["楼院", "预算"]
YARDS = [["甲院", 100], ["乙院", 200], ["丙院", 50]]


def by_words(sheets):
    return find_tables(sheets, COLUMNS, (("name",),), ("name",))


both_ways = pytest.mark.parametrize("read", [by_words, outline_tables])


def make_sheet(*rows, name="", **more):
    width = max(map(len, rows))
    return Sheet(name, [[*row, *[""] * (width - len(row))] for row in rows], **more)


def values(*tables):
    return [list(entry.cells.values()) for table in tables for entry in table.entries]
