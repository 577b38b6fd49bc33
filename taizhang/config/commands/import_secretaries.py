"""Import a list of people with their posts: `taizhang import secretaries FILE [--dry-run] [--json]`."""

from argparse import Namespace
from functools import partial

from taizhang.config.command_line import file_imports

arguments = partial(file_imports.add_arguments, about=("post",))


def run(options: Namespace) -> int:
    """Give the people of a list their posts and accounts, all of them or none."""
    return file_imports.run_import("secretaries", options)
