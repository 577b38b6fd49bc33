"""Build the offline bundle for the processor of this machine, and print the path of the archive."""

import sys
from argparse import ArgumentParser
from pathlib import Path

from tools.bundle.build import build_bundle
from tools.bundle.commands import REPOSITORY, BuildError


def main() -> int:
    """Build the bundle, and return the exit code."""
    parser = ArgumentParser(prog="./dev bundle", description=__doc__)
    parser.add_argument("--output", type=Path, default=REPOSITORY / "dist", help="the folder for the archive (dist)")
    parser.add_argument("--compression", type=int, choices=range(1, 10), default=6, help="the level of gzip (6)")
    options = parser.parse_args()
    try:
        print(build_bundle(options.output.resolve(), compression=options.compression))
    except BuildError as error:
        print(error, file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
