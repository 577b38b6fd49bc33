"""Run a command, e.g. `taizhang shell psql`, with the database running and the environment variables set."""

from argparse import REMAINDER, ArgumentParser, Namespace

from taizhang.config.command_line.failures import NOTHING_CHANGED

DJANGO = False
INTERRUPTED = NOTHING_CHANGED  # only starting the command can fail here


def arguments(parser: ArgumentParser) -> None:
    """Add the command and its own arguments."""
    parser.add_argument("words", nargs=REMAINDER)


def run(options: Namespace) -> int:
    """Runs it and answers its exit code."""
    from taizhang.config.command_line import shell

    return shell.run_with_database(options.words)
