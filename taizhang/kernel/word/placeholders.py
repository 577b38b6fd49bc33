"""Find the placeholders of a Word form, such as {{name}}, and replace them with text; the rest stays as it is."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import IO

from lxml import etree

from taizhang.kernel.errors import N_, Refused
from taizhang.kernel.file_formats.archives import OversizedArchive, UnreadableArchive, open_archive, pack_archive
from taizhang.kernel.system.isolation import LEAST_SECONDS, ReaderExhausted, call_isolated
from taizhang.kernel.word.limits import read_within_limits
from taizhang.kernel.word.package import PARSER_OPTIONS, Element, W, open_package

PLACEHOLDER = re.compile(r"[{｛]{2}([^{}｛｝]*)[}｝]{2}")  # Chinese input methods type full-width braces.
BRACES = re.compile(r"[{｛]{2}|[}｝]{2}")
# The other characters that XML forbids are treated as line ends.
NOT_XML = re.compile("[\x00-\x08\x0e-\x1f\ufffe\uffff]")
TEXT_PART = re.compile(r"word/(document|header|footer|footnotes|endnotes)[^/]*\.xml")
DOCUMENT_TYPE = b"wordprocessingml.document.main+xml"  # Templates and files with macros have other types.
XML_SPACE = "{http://www.w3.org/XML/1998/namespace}space"
MOST_TAGS = 200_000
MOST_UNPACKED = 10 * 1024 * 1024  # bytes
MOST_PLACEHOLDERS = 1_000
COPIES_PER_SECOND = 10  # Filling gets one more second for each this many copies.


def list_placeholders(content: bytes) -> list[str]:
    """List the distinct placeholders of an uploaded Word form, without braces. Refuse a file that cannot be filled."""
    return read_within_limits(_read_placeholders, content)


def fill_copies(
    content: bytes, copies: Sequence[Mapping[str, str]], notes: Sequence[Sequence[str]] = ()
) -> list[bytes]:
    """Fill a Word form once for each mapping in `copies`, appending its `notes`, in a process with resource limits."""
    seconds = LEAST_SECONDS + len(copies) // COPIES_PER_SECOND
    try:
        return call_isolated(_fill_copies, content, copies, notes or [()] * len(copies), seconds=seconds)
    except ReaderExhausted as error:
        raise Refused(
            N_("Filling this Word form takes too much time or memory."),
            N_("Choose fewer entries, or shorten the form."),
            code="templates.exhausting",
        ) from error


def fill_placeholders(content: bytes, values: Mapping[str, str], notes: Sequence[str] = ()) -> bytes:
    """Fill a Word form that `list_placeholders` has accepted, and add a paragraph at its end for each note.

    Each value gets the character formatting of its placeholder's opening brace.
    """
    parts = read_parts(content)
    for name, root in _parse_text_parts(parts).items():
        paragraphs = [texts for texts in _group_texts(root) if PLACEHOLDER.search(_join(texts))]
        for texts in paragraphs:
            _fill_paragraph(texts, values)
        body = root.find(f"{W}body") if notes else None
        if body is not None:
            _append_paragraphs(body, notes)
        if paragraphs or body is not None:
            parts[name] = etree.tostring(root, xml_declaration=True, encoding="UTF-8", standalone=True)
    return pack_archive(parts.items())


def _fill_copies(content: bytes, copies: Sequence[Mapping[str, str]], notes: Sequence[Sequence[str]]) -> list[bytes]:
    return [fill_placeholders(content, values, texts) for values, texts in zip(copies, notes, strict=True)]


def _append_paragraphs(body: Element, texts: Sequence[str]) -> None:
    """Add paragraphs to a document, before the settings of its last section."""
    section = body.find(f"{W}sectPr")
    for text in texts:
        paragraph = etree.SubElement(body, f"{W}p")
        write_text(etree.SubElement(etree.SubElement(paragraph, f"{W}r"), f"{W}t"), text)
        if section is not None:
            section.addprevious(paragraph)


def require_closed(text: str) -> None:
    """Refuse a text in which a placeholder lacks a brace, or continues in the next paragraph."""
    if BRACES.search(PLACEHOLDER.sub("", text)):
        raise Refused(
            N_("“{text}” has a field with a missing brace."),
            N_("Write each field as {example}."),
            code="reports.open-field",
            text=text.strip()[:60],
            example="{{…}}",
        )


def _read_placeholders(file: IO[bytes]) -> list[str]:
    content = file.read()
    with open_package(content, MOST_TAGS):  # It turns the errors of a damaged or oversized file into refusals.
        roots = _parse_text_parts(read_parts(content)).values()
        paragraphs = [_join(texts) for root in roots for texts in _group_texts(root)]
        names = [name for paragraph in paragraphs for name in PLACEHOLDER.findall(paragraph)]
        if len(names) > MOST_PLACEHOLDERS:
            raise OversizedArchive
    for paragraph in paragraphs:
        require_closed(paragraph)
    return list(dict.fromkeys(names))


def read_parts(content: bytes) -> dict[str, bytes]:
    """Unpack all parts of a Word file, rejecting templates and files with macros.

    Call it inside `open_package`, which turns its errors into refusals.
    """
    with open_archive(content, most=MOST_UNPACKED) as archive:
        parts = {name: archive.read(name) for name in archive.sizes}
    if DOCUMENT_TYPE not in parts.get("[Content_Types].xml", b""):
        raise UnreadableArchive
    return parts


def _parse_text_parts(parts: Mapping[str, bytes]) -> dict[str, Element]:
    names = [name for name in parts if TEXT_PART.fullmatch(name)]
    if sum(parts[name].count(b"<") for name in names) > MOST_TAGS:
        raise OversizedArchive
    return {name: etree.fromstring(parts[name], etree.XMLParser(**PARSER_OPTIONS)) for name in names}


def _group_texts(root: Element) -> Iterable[list[Element]]:
    """Group the text elements by their nearest paragraph, because a text box has paragraphs within a paragraph."""
    paragraphs = defaultdict[Element, list[Element]](list)
    for text in root.iter(f"{W}t"):
        paragraphs[next(text.iterancestors(f"{W}p"), None)].append(text)
    return paragraphs.values()


def _join(texts: Iterable[Element]) -> str:
    return "".join(text.text or "" for text in texts)


def _fill_paragraph(texts: list[Element], values: Mapping[str, str]) -> None:
    """Replace the placeholders in one paragraph, which Word may have split across several text elements.

    Each value goes into the element in which its placeholder begins.
    """
    paragraph = _join(texts)
    pieces = list(paragraph)  # One for each character, so that the positions stay valid.
    for match in PLACEHOLDER.finditer(paragraph):
        pieces[match.start() : match.end()] = [values[match[1]], *[""] * (len(match[0]) - 1)]
    remaining = iter(pieces)
    for text in texts:
        before = text.text or ""
        after = "".join(islice(remaining, len(before)))
        if after != before:
            write_text(text, after)


def write_text(element: Element, text: str) -> None:
    """Replace the text of an element, with Word's own element for each line break."""
    first, *others = NOT_XML.sub("", text).splitlines() or [""]
    element.text = first
    element.set(XML_SPACE, "preserve")
    for line in reversed(others):
        following = etree.Element(element.tag, element.attrib)
        following.text = line
        element.addnext(following)
        element.addnext(etree.Element(f"{W}br"))
    # Word would replace the text of a bound content control with that of its source.
    for control in element.iterancestors(f"{W}sdt"):
        for binding in control.findall(f"{W}sdtPr/{W}dataBinding"):
            binding.getparent().remove(binding)
