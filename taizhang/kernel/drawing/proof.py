"""The proof of a random draw: the hashes published before it, and the values revealed after it.

The script `verify_draw.py` beside this file checks a proof without our code, and comes with every draw.
"""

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
    """Return a draw's seed: the SHA-256 of the secret, the public value and the hash of the sampling frame.

    Nobody can choose the seed, because it depends on all three.
    """
    return digest(secret + public + digest(frame))


def seal(secret: str, drawn: Iterable[Drawn]) -> str:
    """Return the hash that is published before a draw's result: the SHA-256 of the secret and the drawn lines."""
    return digest(secret + "".join(f"{entry}\n" for entry in drawn))


@dataclass(frozen=True, slots=True)
class Proof:
    """The contents of a draw's proof file.

    `published` holds the hashes of the frame, the secret and the result, each published before its text. A draw with a
    machine-generated seed has only the `seed`, without a secret or a public value.
    """

    title: str
    frame: str
    secret: str = ""
    public: str = ""
    seed: str = ""
    published: Mapping[str, str] = field(default_factory=dict)

    def text(self) -> str:
        """Return the proof as the JSON text of its file."""
        return json.dumps(asdict(self), ensure_ascii=False, indent=1) + "\n"

    @classmethod
    def read(cls, text: str) -> Proof:
        """Parse the JSON text of an uploaded proof file, or refuse it."""
        try:
            proof = cls(**json.loads(text))
        except ValueError, TypeError:
            raise _no_file() from None
        texts = (proof.title, proof.frame, proof.secret, proof.public, proof.seed)
        if not all(isinstance(value, str) for value in texts) or not isinstance(proof.published, dict):
            raise _no_file()
        return proof


def verify_proof(proof: Proof) -> list[Drawn]:
    """Repeat the draw of `proof` and return the drawn entries. Refuse if a published hash does not match."""
    try:
        drawn = draw(proof.frame, proof.seed or seed_of(proof.secret, proof.public, proof.frame))
    except ValueError:
        raise _no_file() from None
    hashes = {"frame": digest(proof.frame), "secret": digest(proof.secret), "list": seal(proof.secret, drawn)}
    for what, published in proof.published.items():
        if hashes.get(what) != published:
            raise Refused(
                N_("In this file, {what} does not match what was published before the draw."),
                N_("Compare the hashes with the published ones. A draw that does not match proves nothing."),
                code="drawing.changed",
                what=Word(PUBLISHED.get(what, what)),
            )
    return drawn


def verify_proof_file(file: bytes) -> tuple[Proof, list[Drawn]]:
    """Verify an uploaded proof file in any common encoding, and return the proof and the drawn entries."""
    proof = Proof.read(decode_text(file) or "")
    try:
        return proof, verify_proof(proof)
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
