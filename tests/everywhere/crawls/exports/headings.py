"""Gather the names of the sheets and the headings of every export, by which programs find their data."""

from tests.everywhere.crawls.exports.crawl import Download, Sheets


def gather_headings(downloads: list[Download]) -> dict[str, Sheets]:
    """Return the headings by export, and then by language and sheet."""
    headings: dict[str, Sheets] = {}
    for download in downloads:
        sheets = {f"{download.language} {name}": texts for name, texts in download.sheets.items()}
        headings.setdefault(download.export.name, {}).update(sheets)
    return headings
