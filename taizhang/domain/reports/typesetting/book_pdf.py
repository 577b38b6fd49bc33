"""Typeset a book or a leaflet as PDF/A."""

import json
from datetime import UTC, date, datetime, time
from typing import Any

from taizhang.domain.reports.typesetting import book as layout
from taizhang.domain.reports.typesetting.book import Book, GatheringSheet, Grid, Heading, Text
from taizhang.domain.reports.typesetting.compilers import compile_template
from taizhang.domain.reports.typesetting.leaflet import ABOVE_HEADING, ABOVE_SIGNATURE, TITLE, Leaflet
from taizhang.domain.reports.typesetting.page import POINT, allow_breaks, text_width
from taizhang.domain.reports.typesetting.pdf import FACES, STANDARD, replace_missing_characters

LINE = layout.TEXT_WIDTH / POINT  # The width of a line in points.
SHORT_SHEET = 100  # A sheet of up to this many characters moves to the next page instead of breaking.
LONG_PARAGRAPH = 400  # A paragraph of more characters may break across pages, although signatures follow it.
MEASURES = {
    "top": layout.TOP,
    "bottom": layout.BOTTOM,
    "left": layout.LEFT,
    "right": layout.RIGHT,
    "body": layout.BODY,
    "small": layout.SMALL,
    "dense": layout.DENSE,
    "chapter": layout.CHAPTER,
    "section": layout.SECTION,
    "form": layout.FORM_WIDTHS,
    "long_paragraph": LONG_PARAGRAPH,
    "line_height": layout.LINE_HEIGHT,
    "leaflet_title": TITLE,
    "above_heading": ABOVE_HEADING,
    "above_signature": ABOVE_SIGNATURE,
}


def book_to_pdf(book: Book, made_on: date) -> bytes:
    """Typeset a book as a reproducible PDF, with placeholders for characters that the fonts lack."""
    data = {
        "name": book.name,
        "title": book.title,
        "owner": book.owner,
        "period": book.period,
        "facts": book.facts,
        "notes": book.notes,
        "body": [_describe(block) for block in book.list_body()],
    }
    return _compile("book.typ", data, made_on)


def leaflet_to_pdf(leaflet: Leaflet, made_on: date) -> bytes:
    """Typeset a leaflet as a reproducible PDF, with placeholders for characters that the fonts lack."""
    data = {
        "title": leaflet.title,
        "subtitle": leaflet.subtitle,
        "body": [_describe(block) for block in leaflet.blocks],
        "kept_from": leaflet.kept_from,
        "signatures": leaflet.signatures,
    }
    return _compile("leaflet.typ", data, made_on)


def _compile(template: str, data: dict[str, Any], made_on: date) -> bytes:
    text = json.dumps({"measures": MEASURES, "faces": FACES, **data}, ensure_ascii=False)
    content, note = replace_missing_characters(text)
    timestamp = datetime.combine(made_on, time.min, UTC)
    inputs = {"book": content, "stand-ins": note}
    return compile_template(template, sys_inputs=inputs, timestamp=timestamp, pdf_standards=STANDARD)


def _describe(block: Heading | Text | Grid | GatheringSheet) -> dict[str, Any]:
    match block:
        case Heading():
            return {"kind": "heading", "level": block.level, "text": block.text}
        case Text():
            return {"kind": "note" if block.is_note else "text", "text": allow_breaks(block.text, LINE / layout.BODY)}
        case Grid():
            return _describe_grid(block)
        case GatheringSheet():
            return _describe_sheet(block)


def _describe_grid(grid: Grid) -> dict[str, Any]:
    size = layout.DENSE if grid.is_dense else layout.SMALL
    rooms = [LINE * share / sum(grid.widths) / size for share in grid.widths]
    return {
        "kind": "grid",
        "heads": grid.heads,
        "cells": [allow_breaks(cell, room) for row in grid.rows for cell, room in zip(row, rooms, strict=True)],
        "widths": grid.widths,
        "left": sorted(grid.left),
        "dense": grid.is_dense,
    }


def _describe_sheet(sheet: GatheringSheet) -> dict[str, Any]:
    room = layout.FORM_WIDTHS[1] / POINT / layout.BODY - 1
    rows = [
        [(label, allow_breaks(value, room * (2 if len(row) == 1 else 1)).splitlines()) for label, value in row]
        for row in sheet.rows
    ]
    length = sum(text_width(value) for row in sheet.rows for _label, value in row)
    return {
        "kind": "sheet",
        "title": allow_breaks(sheet.title, room),
        "rows": rows,
        "signers": sheet.signers,
        "short": length <= SHORT_SHEET,
    }
