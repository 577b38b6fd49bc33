"""The proof of a draw: what was published before, what was revealed after, and who was therefore drawn.

``verify_draw.py`` beside this file does the same without our code; every draw includes it.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field
from hashlib import sha256
from pathlib import Path

from taizhang.kernel.drawing.frame import Drawn, draw
from taizhang.kernel.errors import N_, Refused, Word
from taizhang.kernel.file_formats.files import decode_text

SCRIPT = Path(__file__).with_name("verify_draw.py")
PUBLISHED = {"frame": N_("the frame"), "secret": N_("the secret"), "list": N_("the list of those drawn")}


def digest(text: str) -> str:
    """SHA-256 of a text in UTF-8, as 64 hexadecimal digits."""
    return sha256(text.encode()).hexdigest()


def seed_of(secret: str, public: str, frame: str) -> str:
    """Return the seed no one could choose: SHA-256 of secret, public value and the frame's digest."""
    return digest(secret + public + digest(frame))


def seal(secret: str, drawn: Iterable[Drawn]) -> str:
    """Return what is published before the list itself: SHA-256 of the secret and its lines."""
    return digest(secret + "".join(f"{one}\n" for one in drawn))


@dataclass(frozen=True, slots=True)
class Proof:
    """The file of a draw. `published` holds the digests of frame, secret and list, each published before its text.

    A draw whose seed the machine made has no secret and no public value but the `seed` itself.
    """

    title: str
    frame: str
    secret: str = ""
    public: str = ""
    seed: str = ""
    published: Mapping[str, str] = field(default_factory=dict)

    def text(self) -> str:
        """Return the file."""
        return json.dumps(asdict(self), ensure_ascii=False, indent=1) + "\n"

    @classmethod
    def read(cls, text: str) -> Proof:
        """Read an uploaded file."""
        try:
            proof = cls(**json.loads(text))
        except (ValueError, TypeError):
            raise _no_file() from None
        texts = (proof.title, proof.frame, proof.secret, proof.public, proof.seed)
        if not all(isinstance(one, str) for one in texts) or not isinstance(proof.published, dict):
            raise _no_file()
        return proof


def verified(proof: Proof) -> list[Drawn]:
    """Return who is drawn by a file; refuse one that differs from what was published."""
    try:
        drawn = draw(proof.frame, proof.seed or seed_of(proof.secret, proof.public, proof.frame))
    except ValueError:
        raise _no_file() from None
    found = {"frame": digest(proof.frame), "secret": digest(proof.secret), "list": seal(proof.secret, drawn)}
    for what, published in proof.published.items():
        if found.get(what) != published:
            raise Refused(
                N_("In this file, {what} does not match what was published before the draw."),
                N_("Compare the hashes with the published ones. A draw that does not match proves nothing."),
                code="drawing.changed",
                what=Word(PUBLISHED.get(what, what)),
            )
    return drawn


def drawn_by(file: bytes) -> tuple[Proof, list[Drawn]]:
    """Read the file of a draw, saved by any editor, and return who is drawn by it."""
    proof = Proof.read(decode_text(file) or "")
    try:
        return proof, verified(proof)
    except Refused as refusal:
        if refusal.code != "drawing.changed" or _utf8(file):
            raise
    raise Refused(
        N_("This file was saved in an encoding other than UTF-8. Some characters may have been lost."),
        N_("Download it again from the draw page and verify it without opening it in an editor."),
        code="drawing.encoding",
    )


def _utf8(file: bytes) -> bool:
    try:
        return bool(file.decode("utf-8"))
    except UnicodeDecodeError:
        return False


def _no_file() -> Refused:
    return Refused(N_("This is not a draw file."), N_("Download it again from the draw page."), code="drawing.file")
