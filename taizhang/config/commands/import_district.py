"""Import organisations, members and secretaries at once: `taizhang import district FILE... [--dry-run] [--json]`.

What each file is, its headings say; the order does not matter.
"""

from argparse import ArgumentParser, Namespace

from taizhang.config.command_line import file_imports


def arguments(parser: ArgumentParser) -> None:
    """Add the files and the output format."""
    file_imports.add_arguments(parser, about=("organization", "member", "post"), several=True)


def run(options: Namespace) -> int:
    """Found a district from the lists that its offices keep, all of it or nothing."""
    return file_imports.run_import("district", options)
