"""Find the addresses that a page or an endpoint offers: its links, and each of its filters with one value."""

from collections.abc import Iterator
from functools import cache
from typing import Any
from urllib.parse import urlencode, urljoin

import lxml.html

from taizhang.web.api.openapi import describe_api
from tools.bench.page_timer import PART, find_later_parts

STREET = "410103001"
# The values of filters that offer no choices: by their names, and else by the types of their inputs.
VALUES_BY_NAME = {
    **dict.fromkeys(("organization", "street", "office", "under"), STREET),
    **dict.fromkeys(("on", "day", "since", "until"), "2018-04-16"),
    **dict.fromkeys(("joined_since", "joined_until", "elected_since", "elected_until"), "2016-01-01"),
    **dict.fromkeys(("period", "year", "during"), "2018"),
    "i": "members",
    "institution": "L05",
}
VALUES_BY_TYPE = {"date": "2018-04-16", "month": "2018-04", "number": "30", "integer": "30", "boolean": "true"}
SEARCH_TEXT = "李"
CURSORS = {"after", "before"}


def read_page(address: str, text: str) -> Iterator[str]:
    """Yield the addresses of the links, the filters and the later parts of the page at `address`."""
    page = lxml.html.document_fromstring(f"<html>{text}</html>")
    for form in page.xpath("//form[@method='get']"):
        yield from _fill_form(urljoin(address, form.get("action", "")), form)
    yield from (urljoin(address, link) for link in page.xpath("//a/@href"))
    yield from (PART + part for part in find_later_parts(text))


def _fill_form(action: str, form: Any) -> Iterator[str]:
    """Yield an address for each control of a form, in which only that control is filled in."""
    hidden = {field.name: field.value or "" for field in form.xpath(".//input[@name][@type='hidden']")}
    for control in form.xpath(".//select[@name] | .//input[@name][not(@type='hidden')]"):
        if value := _choose_value(control):
            yield f"{action.partition('?')[0]}?{urlencode({**hidden, control.name: value})}"


def _choose_value(control: Any) -> str:
    """Return a value that changes a control, or "" if it has none."""
    if control.tag == "select":
        return next((value for value in control.value_options if value and value != control.value), "")
    if control.checkable:
        return "" if control.checked else control.get("value", "on")
    return _invent_value(control.name, control.type)


def _invent_value(name: str, kind: str) -> str:
    return VALUES_BY_NAME.get(name) or VALUES_BY_TYPE.get(kind, SEARCH_TEXT)


def list_endpoint_queries(path: str) -> Iterator[str]:
    """Yield the query that the endpoint at `path` requires, and then that query with each of its filters."""
    parameters = _list_parameters().get(path, ())
    required = {each["name"]: _choose_parameter_value(each) for each in parameters if each.get("required")}
    yield urlencode(required)
    for parameter in parameters:
        if parameter["name"] not in {*required, *CURSORS}:
            yield urlencode({**required, parameter["name"]: _choose_parameter_value(parameter)})


@cache
def _list_parameters() -> dict[str, list[dict[str, Any]]]:
    """Return the query parameters of the reading endpoints, by their paths in the API's description."""
    return {
        path: [each for each in operations["get"].get("parameters", ()) if each["in"] == "query"]
        for path, operations in describe_api()["paths"].items()
        if "get" in operations
    }


def _choose_parameter_value(parameter: dict[str, Any]) -> str:
    schema = parameter["schema"].get("anyOf", [parameter["schema"]])[0]
    if parameter["name"] == "limit":
        return str(schema["maximum"])
    choices = [value for value in schema.get("enum", ()) if value and value != parameter["schema"].get("default")]
    return str(choices[0]) if choices else _invent_value(parameter["name"], schema.get("type", ""))
