"""The shared string table of a workbook (ECMA-376, part 1, 18.4)."""

from collections.abc import Sequence
from copy import deepcopy
from html import escape
from itertools import islice

from lxml import etree
from openpyxl.utils.escape import unescape

from taizhang.kernel.file_formats.sheet_rows import encode_text
from taizhang.modules.filling.files.structure import Edit
from taizhang.modules.filling.files.workbooks.package import MAIN, NAMESPACE, Element, Package


class Strings:
    """A workbook's shared string table. New texts are appended, so existing ones keep their indexes and fonts."""

    def __init__(self, package: Package) -> None:
        self._part = package.get_or_create("sharedStrings", f'<sst xmlns="{NAMESPACE}"/>')
        self.originals = package.parse(self._part).findall(f"{MAIN}si")
        self.texts = [read_text(element) for element in self.originals]
        self._added: dict[str, str] = {}

    def add(self, text: str) -> str:
        """Add `text` to the table unless it was added before, and return its index as a cell stores it."""
        if text not in self._added:
            self._added[text] = str(len(self.texts))
            self.texts.append(text)
        return self._added[text]

    def store(self, package: Package) -> None:
        """Write the added texts into the shared strings part of `package`."""
        root = package.parse(self._part)
        for optional in ("count", "uniqueCount"):
            root.attrib.pop(optional, None)
        texts = (escape(encode_text(text), quote=False) for text in self._added)
        package.append_markup(self._part, root, (f'<si><t xml:space="preserve">{text}</t></si>' for text in texts))


def read_text(element: Element) -> str:
    """Return a shared or inline text without its fonts."""
    runs = (*element.iterfind(f"{MAIN}t"), *element.iterfind(f"{MAIN}r/{MAIN}t"))
    return str(unescape("".join(run.text or "" for run in runs)))


def edit_runs(original: Element, edits: Sequence[Edit], expected: str) -> str:
    """Apply `edits` to the rich text `original`, keeping its fonts, and return it as inline string XML.

    Return "" unless the result reads as `expected`.
    """
    inline = etree.Element(f"{MAIN}is", nsmap={None: NAMESPACE})
    inline.extend(map(deepcopy, original.iterfind(f"{MAIN}r")))
    characters = list(read_text(inline))
    if not characters or any(edit.stop > len(characters) for edit in edits):
        return ""
    for start, stop, text in edits:
        if start == stop:
            characters[start - 1] += text
        else:
            characters[start:stop] = [text, *[""] * (stop - start - 1)]
    remaining = iter(characters)
    for run in inline.iter(f"{MAIN}t"):
        run.text = encode_text("".join(islice(remaining, len(unescape(run.text or "")))))
        run.set("{http://www.w3.org/XML/1998/namespace}space", "preserve")
    return str(etree.tostring(inline, encoding="unicode")) if read_text(inline) == expected else ""
