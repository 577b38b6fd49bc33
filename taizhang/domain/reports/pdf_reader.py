"""Read PDFs from outside in a process with limited memory and time.

PDFium unpacks a stream whole and draws a page of any size, so a few kilobytes can ask for gigabytes.
"""

import re
import resource
import subprocess
import sys
from collections.abc import Iterator
from hashlib import sha256
from typing import Any

MOST_MEMORY = 400 * 1024 * 1024  # bytes
MOST_SECONDS = 30
# Some programs escape the quotes again.
CODE_PATTERN = re.compile(rb'(?:"|&quot;)code(?:"|&quot;): (?:"|&quot;)([0-9a-f]{64})')


def find_pdf_code(file: bytes) -> str:
    """Find the code of a report in a PDF's attachments; empty if there is none, or the file cannot be read."""
    return next(iter(_run("codes", file)), "")


def hash_pdf_pages(file: bytes) -> list[str]:
    """Return the size of each page with the hash of its picture; nothing if the file cannot be read."""
    return _run("pages", file)


def _run(task: str, file: bytes) -> list[str]:
    command = [sys.executable, "-P", __file__, task]
    try:
        result = subprocess.run(command, input=file, capture_output=True, timeout=MOST_SECONDS, check=True)
    except (subprocess.CalledProcessError, subprocess.TimeoutExpired):
        return []
    return result.stdout.decode().splitlines()


def _read_codes(document: Any) -> Iterator[str]:
    for number in range(document.count_attachments()):
        if code := CODE_PATTERN.search(bytes(document.get_attachment(number).get_data())):
            yield code[1].decode()


def _hash_pages(document: Any) -> Iterator[str]:
    for page in document:
        yield f"{page.get_size()} {sha256(page.render().buffer).hexdigest()}"


def _main(task: str) -> None:
    import pypdfium2 as pdfium

    resource.setrlimit(resource.RLIMIT_DATA, (MOST_MEMORY, MOST_MEMORY))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
    with pdfium.PdfDocument(sys.stdin.buffer.read()) as document:
        for line in {"codes": _read_codes, "pages": _hash_pages}[task](document):
            print(line)


if __name__ == "__main__":
    _main(sys.argv[1])
