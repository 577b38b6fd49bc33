"""Import a list of meetings: `taizhang import meetings FILE [--dry-run] [--json]`."""

from argparse import Namespace
from functools import partial

from taizhang.config.command_line import file_imports

arguments = partial(file_imports.add_arguments, about=("meeting",))


def run(options: Namespace) -> int:
    """Submit the new meetings of a list for review, all of them or none."""
    return file_imports.run_import("meetings", options)
