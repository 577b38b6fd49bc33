"""The entry point of `./dev`: check the required programs, switch to a supported Python, and run the command."""

import sys
from pathlib import Path

from tools.dev import interpreters, processes, system
from tools.dev.messages import N_, Stop, say, share_language, translate
from tools.dev.needs import list_needs

USAGE = {
    "run [--port N] [--empty]": N_("install what is missing, load the demo district, serve http://127.0.0.1:8000"),
    "test": N_("the default run: the style, and the test files not marked slow or release"),
    "test --rest": N_("the test files that are marked slow"),
    "test --whole": N_("the checks, the default run and the rest, as in continuous integration"),
    "test --release": N_("all these, and the bundle, Spark, the oldest PostgreSQL and the exhaustive tests"),
    "test --quick": N_("the tests of the apps that differ from the branch main"),
    "test ARGUMENTS": N_("the tests that the arguments choose; they go to pytest"),
    "check": N_("check style, types, conventions, documents, layers, templates and migrations"),
    "fix": N_("fix the style; update the translations and the schema file"),
    "lock [--upgrade]": N_("write the lock files of the libraries again; needs uv"),
    "lowest [ARGUMENTS]": N_("some tests of each library, with the lowest versions allowed; needs uv"),
    "seed": N_("delete the data and load the demo district again"),
    "bench [NAME ...]": N_("run the benchmarks"),
    "simulate [--minutes N]": N_("live years of random events in a small district, and check the rules after them"),
    "soak": N_("run several servers and a replicated database under load and faults; needs root"),
    "bundle": N_("build the archive that installs Taizhang offline, and print its path"),
    "shell [COMMAND ...]": N_("a shell, or one command, with the environment set and the database running"),
}
COMMANDS = {syntax.split()[0] for syntax in USAGE}


def main(words: "list[str]") -> int:
    """Run the command that the first word names, and return its exit code."""
    share_language()
    if not words or words[0] not in COMMANDS:
        _print_usage()
        return 0 if not words or words[0] in {"-h", "--help", "help"} else 2
    try:
        system.require(list_needs(words))
        return _run_with_fitting_python(words)
    except Stop as stop:
        print(stop, file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130


def _run_with_fitting_python(words: "list[str]") -> int:
    python = interpreters.get_python()
    if python is None:
        raise Stop(system.describe_missing([interpreters.describe_python()]))
    if python != Path(sys.executable):
        return processes.become([python, processes.ROOT / "dev", *words])
    from tools.dev import commands  # An older Python cannot import it.

    return commands.FUNCTIONS[words[0]](words[1:])


def _print_usage() -> None:
    say("The commands for people who run or change Taizhang from its source:")
    print()
    for syntax, description in USAGE.items():
        print(f"  ./dev {syntax:<26} {translate(description)}")
    print()
    say("The data folder is ./var, or TAIZHANG_HOME.")
    say("TAIZHANG_DATABASE_URL uses your own PostgreSQL (15 or later), and TAIZHANG_PG_BIN your own binaries.")
