"""Install an earlier commit with its own libraries and districts, so that one run can measure both."""

import json
import os
import subprocess
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

from tools.bench.district_folders import ROOT, SMALL, STAMP
from tools.bench.measurements import Figure

MAKE_FOLDERS = (
    "from pathlib import Path; from tools.bench.district_folders import folders; folders(Path.cwd() / 'var'{})"
)


def install_with_demo(kept: Path, commit: str) -> tuple[Path, Path]:
    """Return the checkout of a commit, whose folder `var` holds its demo district, and its Python."""
    return _install(kept, commit, MAKE_FOLDERS.format(f", ({SMALL!r},)"))


def install_with_district(kept: Path, commit: str, name: str) -> tuple[Path, Path]:
    """Return the same with another of the districts that the commit can make."""
    return _install(kept, commit, MAKE_FOLDERS.format(f", ({name!r},)"))


def run_earlier_benchmark(kept: Path, commit: str, name: str) -> dict[str, float]:
    """Run a benchmark of a commit in a copy of its demo district; return the values by label."""
    checkout, python = _install(kept, commit, MAKE_FOLDERS.format(f", ({SMALL!r},)"))
    with TemporaryDirectory(prefix="tz-bench-") as home:
        environment = {**os.environ, "TAIZHANG_HOME": home, "TAIZHANG_KEPT": str(checkout / "var"), "BENCH_AGAINST": ""}
        command: list[str | Path] = [python, "-m", "tools.bench", "--inside", name, "--json"]
        done = subprocess.run(command, cwd=checkout, env=environment, stdout=subprocess.PIPE, check=False)
    return {figure["what"]: figure["value"] for figure in json.loads(done.stdout)}


def compare_with_earlier(name: str, figures: Sequence[Figure], targets: Mapping[str, float]) -> list[Figure]:
    """Run the benchmark `name` of the commit that `--against` gives, and return the ratios of `figures` to its own.

    `targets` are the highest ratios, by commit. Without `--against`, there are no ratios.
    """
    commit = os.environ.get("BENCH_AGAINST")
    if not commit:
        return []
    earlier = run_earlier_benchmark(Path(os.environ["TAIZHANG_KEPT"]), commit, name)
    ratios = []
    for figure in figures:
        theirs = earlier[figure.what]
        note = f"{figure.value:.1f} {figure.unit} and {theirs:.1f} {figure.unit}"
        label = f"{figure.what}, over {commit}"
        ratios.append(Figure(label, figure.value / theirs, "×", targets.get(commit), note=note))
    return ratios


def clone(checkout: Path, commit: str) -> None:
    """Check out a commit of this repository into a folder, which may hold it already."""
    if not checkout.exists():
        subprocess.run(["git", "clone", "--quiet", "--no-checkout", ROOT, checkout], check=True)
    subprocess.run(["git", "checkout", "--quiet", "--detach", commit], cwd=checkout, check=True)


def _install(kept: Path, commit: str, make_folders: str) -> tuple[Path, Path]:
    """Return the checkout and its Python."""
    checkout = kept / commit
    python = checkout / ".venv" / "bin" / "python"
    clone(checkout, commit)
    benchmarks = checkout / "tools" / "bench"
    if not benchmarks.exists():  # Version 0.25.0, with which the targets compare, has them in its top folder.
        benchmarks.parent.mkdir(exist_ok=True)
        benchmarks.symlink_to(checkout / "bench")
    commands: list[list[str | Path]] = []
    if not (checkout / "var" / SMALL / STAMP).exists():  # Only a complete installation can have made a district.
        commands.append([checkout / "dev", "test", "--version"])  # This installs the libraries and PostgreSQL.
    commands.append([python, "-c", make_folders])
    for command in commands:
        subprocess.run(command, cwd=checkout, stdout=sys.stderr, check=True)
    return checkout, python
