"""List the programs that each command needs, so that all missing ones are named before anything is installed."""

import os
import shutil
from collections.abc import Sequence

from tools.dev.chromium import describe_chromium
from tools.dev.interpreters import describe_python
from tools.dev.postgres import describe_postgres
from tools.dev.system import Program, describe_debian_packages

# Debian's packages, each with a file that shows that it is installed.
FONT_PACKAGES = {"fonts-noto-cjk": "/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc"}
BUNDLE_PACKAGES = {
    "fonts-babelstone-han": "/usr/share/fonts/truetype/babelstone/BabelStoneHan.ttf",
    "fonts-hanazono": "/usr/share/fonts/truetype/hanazono/HanaMinA.ttf",
}
REST_PACKAGES = {
    **FONT_PACKAGES,
    "libreoffice-calc-nogui": "/usr/lib/libreoffice/program/libsclo.so",
    "libreoffice-writer-nogui": "/usr/lib/libreoffice/program/libswdlo.so",
    "nginx": "/usr/sbin/nginx",
    "npm": shutil.which("npm") or "/usr/bin/npm",
    "openssl": "/usr/bin/openssl",
    "python3-pyqt6.qtwebengine": "/usr/lib/python3/dist-packages/PyQt6/QtWebEngineWidgets.abi3.so",
    "systemd": "/usr/bin/systemd-analyze",
}
RELEASE_PACKAGES = {
    **REST_PACKAGES,
    **BUNDLE_PACKAGES,
    "busybox-static": "/usr/share/doc/busybox-static/copyright",
    "openjdk-17-jre-headless": "/usr/share/doc/openjdk-17-jre-headless/copyright",
    "pgbouncer": "/usr/sbin/pgbouncer",
}
SOAK_PACKAGES = {
    "etcd-server": "/usr/bin/etcd",
    "nginx": "/usr/sbin/nginx",
    "openssl": "/usr/bin/openssl",
    "patroni": "/usr/bin/patroni",
    "pgbackrest": "/usr/bin/pgbackrest",
    "postgresql": "/usr/share/doc/postgresql/copyright",
    "python3-etcd": "/usr/lib/python3/dist-packages/etcd/__init__.py",
}
PACKAGES_OF_COMMANDS = {"bundle": BUNDLE_PACKAGES, "soak": SOAK_PACKAGES}
PACKAGES_OF_TEST_RUNS = {"--rest": REST_PACKAGES, "--whole": REST_PACKAGES, "--release": RELEASE_PACKAGES}


def list_needs(words: "Sequence[str]") -> "list[Program]":
    """List the programs that the `./dev` command line `words` requires."""
    needs = [describe_python(), describe_postgres(), *describe_debian_packages(PACKAGES_OF_COMMANDS.get(words[0], {}))]
    mode = words[1] if len(words) > 1 else ""
    if words[0] == "test" and (mode in PACKAGES_OF_TEST_RUNS or (not mode and is_continuous_integration())):
        needs += [describe_chromium(), *describe_debian_packages(PACKAGES_OF_TEST_RUNS.get(mode, FONT_PACKAGES))]
    return needs


def is_continuous_integration() -> bool:
    """Check whether the variable CI is set, as .ci/run and all common CI servers set it."""
    return os.environ.get("CI", "").lower() not in {"", "0", "false"}
