"""Copy the fonts for rare names and a UTF-8 locale from Debian's packages on this machine."""

import shutil
from pathlib import Path

from taizhang.kernel.bundle import DATABASE_LOCALES, FONTS, LOCALES
from tools.bundle.commands import BuildError, run
from tools.bundle.components import Component

# BabelStone Han has the shapes that are used in China; Hanazono fills its gaps in Unicode's extensions A to F.
FONT_FOLDERS = {
    "fonts-babelstone-han": Path("/usr/share/fonts/truetype/babelstone"),
    "fonts-hanazono": Path("/usr/share/fonts/truetype/hanazono"),
}
LOCALE_PACKAGE = "libc-bin"
LOCALE_FOLDER = Path("/usr/lib/locale/C.utf8")
# Debian's metadata has no field for the licence; these are taken from the copyright files.
LICENCES = {
    "fonts-babelstone-han": "Arphic-1999 AND (CC-BY-SA-3.0 OR CC-BY-SA-4.0)",
    "fonts-hanazono": "Hanazono Font License OR OFL-1.1",
    LOCALE_PACKAGE: "LGPL-2.1-or-later",
}
COMMON_LICENCES = Path("/usr/share/common-licenses")
REFERRED_LICENCES = ("GPL-3", "LGPL-2.1")  # The texts of glibc and GCC refer to these instead of quoting them.


def require_packages() -> None:
    """Raise `BuildError` if this machine lacks a Debian package whose fonts or locale the bundle needs."""
    folders = {**FONT_FOLDERS, LOCALE_PACKAGE: LOCALE_FOLDER}
    if missing := [package for package, folder in folders.items() if not folder.is_dir()]:
        raise BuildError(f"Building the bundle needs Debian 12 or later with: apt-get install -y {' '.join(missing)}")


def copy_fonts(top: Path) -> list[Component]:
    """Copy the fonts, and return their packages."""
    (top / FONTS).mkdir()
    for package in FONT_FOLDERS:
        for name in run("dpkg-query", "--listfiles", package).splitlines():
            if name.endswith(".ttf"):
                shutil.copy(name, top / FONTS)
    return [_describe_package(package) for package in FONT_FOLDERS]


def copy_locale(top: Path) -> list[Component]:
    """Copy the locale that tells PostgreSQL which characters are letters, and return its Debian package.

    The other names in `DATABASE_LOCALES` become symbolic links to this locale. That is enough, because a database takes
    only the character classes from a locale.
    """
    preferred, *others = DATABASE_LOCALES
    shutil.copytree(LOCALE_FOLDER, top / LOCALES / preferred)
    for name in others:
        (top / LOCALES / name).symlink_to(preferred)
    return [_describe_package(LOCALE_PACKAGE)]


def copy_common_licences(folder: Path) -> None:
    """Copy into `folder` the standard licence texts that bundled packages refer to but do not include."""
    for name in REFERRED_LICENCES:
        shutil.copy(COMMON_LICENCES / name, folder)


def _describe_package(package: str) -> Component:
    version, homepage = run("dpkg-query", "--show", "--showformat=${Version} ${Homepage}", package).split(" ")
    text = Path("/usr/share/doc", package, "copyright")
    source = run("dpkg-query", "--show", "--showformat=apt-get source ${source:Package}=${source:Version}", package)
    return Component(package, version, LICENCES[package], "Debian", homepage, {text.name: text}, source)
