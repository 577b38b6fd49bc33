"""Install missing programs from the Linux distribution, or say in one message how to get them."""

import os
import re
import shutil
from collections.abc import Callable, Iterable, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from tools.dev import processes
from tools.dev.messages import Stop, say, translate

OS_RELEASE = Path("/etc/os-release")
# Each family of distributions has its package manager, and the words that make it install packages.
INSTALLERS = {
    "debian": "apt-get install -y",
    "ubuntu": "apt-get install -y",
    "fedora": "dnf install -y",
    "suse": "zypper install -y",
    "arch": "pacman -S --needed",
}
APT_FAMILIES = ("debian", "ubuntu")
# Debian starts these services when it installs their packages, but Taizhang and its tests start their own.
SERVICES = {
    "etcd-server": "etcd",
    "nginx": "nginx",
    "patroni": "patroni",
    "pgbouncer": "pgbouncer",
    "postgresql": "postgresql",
}


class Program(NamedTuple):
    """A program that `./dev` needs, with its packages in each distribution family and other ways to get it."""

    name: str
    is_present: "Callable[[], bool]"
    packages: "Mapping[str, str]"
    alternatives: "Sequence[str]" = ()


def describe_debian_packages(files: "Mapping[str, str]") -> "list[Program]":
    """Return a `Program` for each Debian package in `files`.

    `files` maps each package's name to a file that exists only if the package is installed.
    """
    return [Program(name, Path(file).exists, dict.fromkeys(APT_FAMILIES, name)) for name, file in files.items()]


def find_family() -> str:
    """Return the family of this Linux distribution, such as "debian", or "" if it is unknown.

    The family is detected by its package manager, because many derived distributions do not name their family.
    """
    family = next((name for name, words in INSTALLERS.items() if shutil.which(words.split()[0])), "")
    release = OS_RELEASE.read_text("utf-8") if OS_RELEASE.exists() else ""
    is_ubuntu = family == "debian" and re.search(r"^ID(_LIKE)?=.*ubuntu", release, re.MULTILINE)
    return "ubuntu" if is_ubuntu else family


def require(programs: "Sequence[Program]") -> None:
    """Install the missing `programs`, or raise `Stop` with one message about all that are still missing."""
    missing = install_missing(programs)
    if missing:
        raise Stop(describe_missing(missing))


def install_missing(programs: "Sequence[Program]") -> "list[Program]":
    """Install the missing `programs` if running as root on Debian or Ubuntu, and return those still missing."""
    missing = [program for program in programs if not program.is_present()]
    family = find_family()
    packages = _list_packages(missing, family)
    if packages and family in APT_FAMILIES and os.geteuid() == 0:
        _install_with_apt(packages)
        return [program for program in missing if not program.is_present()]
    return missing


def describe_missing(missing: "Sequence[Program]") -> str:
    """Return a message that names the `missing` programs, and says how to install them on this distribution."""
    family = find_family()
    lines = [translate("Missing: {names}.", names=join_names(program.name for program in missing))]
    packages = _list_packages(missing, family)
    if packages:
        command = " ".join([*(["sudo"] if os.geteuid() else []), INSTALLERS[family], *packages])
        lines.append(translate("From your distribution:  {command}", command=command))
    unknown = [program.name for program in missing if family not in program.packages]
    if unknown:
        lines.append(translate("No package of your distribution is known for: {names}.", names=join_names(unknown)))
    lines += dict.fromkeys(translate(way) for program in missing for way in program.alternatives)
    return "\n".join(lines)


def join_names(names: "Iterable[str]") -> str:
    """Join names with the comma of the current language."""
    return translate(", ").join(names)


def _list_packages(programs: "Sequence[Program]", family: str) -> "list[str]":
    return [package for program in programs for package in program.packages.get(family, "").split()]


def _install_with_apt(packages: "Sequence[str]") -> None:
    services = [SERVICES[package] for package in packages if package in SERVICES]
    # A service that exists already, such as that of another version of PostgreSQL, may be in use.
    new_services = [service for service in services if not Path("/etc/init.d", service).exists()]
    say("Installing {names} ...", names=join_names(packages))
    quiet = {"DEBIAN_FRONTEND": "noninteractive"}
    processes.call("apt-get", "update", "-qq", env=quiet)
    processes.call("apt-get", "install", "-y", "-qq", "--no-install-recommends", *packages, env=quiet)
    for service in new_services:
        processes.capture(["invoke-rc.d", service, "stop"])
        processes.capture(["update-rc.d", service, "disable"])
