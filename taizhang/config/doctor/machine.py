"""Check the machine and the data folder: Python, disk, clock, keys, catalogues, static files."""

import os
import stat
import sys
from collections.abc import Callable, Collection
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from tempfile import TemporaryFile
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.ciphers import Cipher, algorithms, modes
from cryptography.hazmat.primitives.hashes import SM3, Hash

from taizhang.config.catalogues import current, list_compiled_catalogues, sources
from taizhang.config.data_folder import KEY_LENGTHS
from taizhang.config.doctor.remark import Remark, failed, notice, passed
from taizhang.config.installed_apps import PACKAGE
from taizhang.config.postgres.binaries import REPAIR_BUNDLE
from taizhang.kernel.bundle import find_bundle
from taizhang.kernel.errors import N_
from taizhang.kernel.system.paths import is_present

OLDEST = (3, 14)
GIGABYTE = 1_000_000_000
LEAST_FREE = 2 * GIGABYTE
DRIFT = timedelta(seconds=5)
MACHINE = "machine"
FOLDER = "folder"
OPEN = stat.S_IRWXG | stat.S_IRWXO  # The permission bits of the group and of others.


def _ciphers() -> None:
    Hash(SM3()).finalize()
    Cipher(algorithms.SM4(bytes(16)), modes.CTR(bytes(16))).encryptor()


def _suggest_repair(remark: Remark) -> Remark:
    """In an offline bundle, replace a remark's advice to install a package with advice to repair the bundle."""
    if bundle := find_bundle():
        return replace(remark, remedy=REPAIR_BUNDLE, values={**remark.values, "bundle": bundle})
    return remark


def check_python(version: tuple[int, ...] = tuple(sys.version_info[:3])) -> Remark:
    """Check that the Python version is new enough."""
    version_text = ".".join(str(part) for part in version)
    if version[:2] < OLDEST:
        return failed(
            MACHINE,
            N_("Python is {version}."),
            N_("Reinstall Taizhang with Python 3.14 or later."),
            version=version_text,
        )
    return passed(MACHINE, N_("Python is {version}."), version=version_text)


def check_ciphers(found: Callable[[], object] = _ciphers) -> Remark:
    """Check that the crypto library has SM3 and SM4: some distributions build OpenSSL without them."""
    try:
        found()
    except UnsupportedAlgorithm:
        remark = failed(
            MACHINE,
            N_("The cryptography library does not support SM3 or SM4, so protected content cannot be saved or read."),
            N_(
                "Install the build that includes OpenSSL: pip install --force-reinstall --only-binary :all: "
                "cryptography"
            ),
        )
        return _suggest_repair(remark)
    return passed(MACHINE, N_("SM3 and SM4 are available."))


def check_disk(free: int, total: int) -> Remark:
    """Check the free disk space: a full disk stops every write."""
    values = {"free": f"{free / GIGABYTE:.1f}", "total": f"{total / GIGABYTE:.1f}"}
    if free < LEAST_FREE:
        return failed(
            MACHINE,
            N_("Only {free} GB of {total} GB is free on the data disk."),
            N_(
                "Free up space or move the data folder before the disk is full. Backups may fail with less than "
                "2 GB free."
            ),
            **values,
        )
    return passed(MACHINE, N_("{free} GB of {total} GB is free on the data disk."), **values)


def check_fonts(missing: Collection[str]) -> Remark:
    """Check that the fonts have the rare characters of names; a PDF prints a placeholder for missing ones."""
    if missing:
        remark = notice(
            MACHINE,
            N_("No font on this machine has {characters}. PDFs show “〓” instead."),
            N_("Install fonts-noto-cjk (apt-get install fonts-noto-cjk) and restart the server."),
            characters=" ".join(sorted(missing)),
        )
        return _suggest_repair(remark)
    return passed(MACHINE, N_("The fonts have the rare characters commonly used in names."))


def check_clocks(here: datetime, there: datetime) -> Remark:
    """Check that this machine and the database agree on the time; days and deadlines are calculated from both."""
    apart = abs(here - there)
    if apart > DRIFT:
        return failed(
            MACHINE,
            N_("The clocks of this machine and the database differ by {seconds} seconds."),
            N_("Set both clocks to synchronise over the network (timedatectl set-ntp true), then restart the server."),
            seconds=round(apart.total_seconds()),
        )
    return passed(MACHINE, N_("The clocks of this machine and the database match."))


def check_time_zone(name: str) -> Remark:
    """Check that this machine knows the district's time zone."""
    try:
        ZoneInfo(name)
    except ZoneInfoNotFoundError, ValueError:
        remark = failed(
            MACHINE,
            N_("This machine does not recognise the time zone {zone}."),
            N_("Install the tzdata package."),
            zone=name,
        )
        return _suggest_repair(remark)
    return passed(MACHINE, N_("The time zone is {zone}."), zone=name)


def check_business_day(fixed: object, today: object) -> Remark:
    """Report whether the installation's date is `fixed` at a day other than the real `today`, as in a demo."""
    if fixed is not None and fixed != today:
        return notice(
            MACHINE,
            N_("The business day of this installation is fixed at {day}, not today."),
            N_("This is correct for a demo. For live use, remove TAIZHANG_TODAY."),
            day=fixed,
        )
    return passed(MACHINE, N_("The business day is today, {day}."), day=today)


def check_keys(
    folder: Path, environment: Collection[str] = frozenset(os.environ), *, used: bool = True
) -> list[Remark]:
    """Check that each key exists, is valid, and can be read only by its owner.

    If the data folder is not `used` yet, a missing key is only a note, because the first start creates it.
    """
    remarks = [_key(folder / "keys" / name, name, used) for name in KEY_LENGTHS if _variable(name) not in environment]
    from_environment = [name for name in KEY_LENGTHS if _variable(name) in environment]
    if from_environment:
        remarks.append(passed(FOLDER, N_("Keys from the environment: {names}."), names=", ".join(from_environment)))
    reported = [remark for remark in remarks if remark is not None]
    return reported or [passed(FOLDER, N_("All keys are present and only their owner can read them."))]


def _variable(name: str) -> str:
    return f"TAIZHANG_{name.upper()}_KEY"


def _key(path: Path, name: str, used: bool) -> Remark | None:
    if not is_present(path):
        if not used:
            return notice(FOLDER, N_("The key “{name}” will be created when Taizhang first starts."), name=name)
        return failed(
            FOLDER,
            N_("There is already data, but the key “{name}” is missing."),
            N_(
                "Restore the backup of the “keys” folder before you start anything else. A lost key cannot be replaced."
            ),
            name=name,
        )
    mode = stat.S_IMODE(path.stat().st_mode)
    if mode & OPEN:
        return failed(
            FOLDER,
            N_("Other users can read the key “{name}” (mode {mode})."),
            N_("Run chmod 600 {path}, and check who may have read it."),
            name=name,
            mode=f"{mode:04o}",
            path=path,
        )
    return _readable(path, name)


def _readable(path: Path, name: str) -> Remark | None:
    try:
        length = len(bytes.fromhex(path.read_text("ascii")))
    except ValueError, OSError:
        length = 0
    if length == KEY_LENGTHS[name]:
        return None
    return failed(
        FOLDER,
        N_("The key “{name}” cannot be read: it must be {length} bytes in hexadecimal."),
        N_("Restore the backup of the “keys” folder. A lost key cannot be replaced."),
        name=name,
        length=KEY_LENGTHS[name],
    )


def check_uploads(folder: Path) -> Remark:
    """Check that uploaded files can be stored."""
    place = next(path for path in (folder, *folder.parents) if path.exists())
    try:
        TemporaryFile(dir=place).close()
    except OSError as error:
        return failed(
            FOLDER,
            N_("Cannot write to {folder} ({why}), so uploaded files cannot be saved."),
            N_(
                "Give the account that runs Taizhang write access to this folder, and check whether the disk is "
                "full or mounted read-only."
            ),
            folder=place,
            why=error.strerror,
        )
    return passed(FOLDER, N_("Uploaded files can be saved."))


def report_no_data(home: Path) -> Remark:
    """Return the remark that the data folder `home` has no data yet."""
    return notice(
        FOLDER,
        N_("There is no data in {folder} yet."),
        N_("Run “taizhang serve” to start here. If your data is somewhere else, set TAIZHANG_HOME to that folder."),
        folder=home,
    )


def report_unfinished_demo() -> Remark:
    """Return the remark that the demo is still loading, or that loading was interrupted."""
    return failed(
        FOLDER,
        N_("The demo district is only partly loaded. It is still loading, or loading was interrupted."),
        N_("Wait for it to finish, or load it again: taizhang serve"),
    )


def check_catalogues(package: Path = PACKAGE) -> Remark:
    """Check that every catalogue is compiled, including traditional Chinese."""
    stale = [path for path in sources(package) if not current(path)]
    if stale:
        return failed(
            FOLDER,
            N_("{count} translation catalogues are not compiled or are older than their source. The first is {path}."),
            N_("Run: taizhang catalogues"),
            count=len(stale),
            path=stale[0].relative_to(package),
        )
    return passed(
        FOLDER, N_("All translation catalogues are compiled: {count}."), count=len(list_compiled_catalogues(package))
    )


def check_static_files(noted: str | None, wanted: str, root: Path) -> Remark:
    """Check that the served style sheets and scripts are those of this version."""
    if not (root / "staticfiles.json").exists() or (noted is not None and noted != wanted):
        return failed(
            FOLDER,
            N_("The static files in {folder} are missing or do not match this version."),
            N_("Run: taizhang static, then restart the server."),
            folder=root,
        )
    return passed(FOLDER, N_("The static files match this version."))
