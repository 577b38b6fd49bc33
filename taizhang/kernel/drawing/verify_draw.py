"""Repeat and verify a draw from its proof file: `python3 verify_draw.py FILE`. It needs nothing but Python."""

import json
import sys
from hashlib import sha256
from pathlib import Path


def sha(text: str) -> str:
    """SHA-256 as hexadecimal digits."""
    return sha256(text.encode()).hexdigest()


def ticket(seed: str, name: str) -> str:
    """Return the pseudo-random ticket between 0 and 1 for `name`, by Rivest's consistent sampler.

    The names with the smallest tickets are drawn.
    """
    return "0." + f"{int(sha(sha(seed) + name), 16):064d}"[::-1]


def draw(frame: str, seed: str) -> str:
    """Return a line for each drawn entry, with its stratum, code, ticket, inspectors and name separated by tabs."""
    rows = [line.split("\t") for line in frame.split("\n")]
    team_size, inspectors = next((row[1:] for row in rows if row[0] == "inspectors"), ("0", ""))
    drawn = ""
    for _take, stratum, count in (row for row in rows if row[0] == "take"):
        for number, code, barred, name in rank_units(rows, stratum, seed)[: int(count)]:
            allowed = [inspector for inspector in inspectors.split(",") if inspector not in barred.split(",")]
            ranked = sorted((ticket(seed, f"{code}:{inspector}"), inspector) for inspector in allowed)
            team = [inspector for _ticket, inspector in ranked[: int(team_size)]]
            drawn += "\t".join([stratum, code, number, ",".join(team), name]) + "\n"
    return drawn


def rank_units(rows: list[list[str]], stratum: str, seed: str) -> list[tuple[str, str, str, str]]:
    """Return (ticket, code, barred inspectors, name) for each unit of a stratum, the smallest ticket first."""
    units = []
    for _unit, _stratum, code, tickets, barred, name in (row for row in rows if row[:2] == ["unit", stratum]):
        keys = [code, *(f"{code}#{number}" for number in range(2, int(tickets) + 1))]
        units.append((min(ticket(seed, key) for key in keys), code, barred, name))
    return sorted(units)


def decoded(raw: bytes) -> tuple[str, str]:
    """Decode a proof file, which an editor may have re-encoded, and return its text and its encoding.

    Both are "" if the file cannot be decoded. This script is handed out, so it uses only the standard library.
    """
    for encoding in ["utf-16"] if raw[:2] in (b"\xff\xfe", b"\xfe\xff") else ["utf-8-sig", "gb18030"]:
        try:
            return raw.decode(encoding), encoding
        except UnicodeDecodeError:
            continue
    return "", ""


if len(sys.argv) != 2:
    sys.exit("Give the file of a draw: python3 verify_draw.py FILE")
try:
    text, encoding = decoded(Path(sys.argv[1]).read_bytes())
    file = json.loads(text)
    frame = file["frame"]
    secret = file["secret"]
    published = file["published"]
    drawn = draw(frame, file["seed"] or sha(secret + file["public"] + sha(frame)))
except OSError as error:
    sys.exit(f"{sys.argv[1]}: {error.strerror}")
except ValueError, KeyError, TypeError, AttributeError:
    sys.exit("This is not the file of a draw. Download it again from the page of the draw.")
for what, text in {"frame": frame, "secret": secret, "list": secret + drawn}.items():
    if published.get(what, sha(text)) != sha(text):
        if encoding != "utf-8-sig":
            sys.exit("This file is not in UTF-8 and may have lost characters. Download it again and do not open it.")
        sys.exit(f"The {what} is not what was published before the draw.")
sys.stdout.buffer.write(drawn.encode())
sys.stdout.flush()
agrees = "The draw matches what was published before it."
sys.stderr.write((agrees if published else "This is what the seed draws; nothing was published before.") + "\n")
