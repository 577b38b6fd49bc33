"""Make sure that the exact source can be named for each GNU-licensed library inside the bundle's wheels."""

import os
from collections.abc import Iterable
from pathlib import Path

from tools.bundle.commands import BuildError, run
from tools.bundle.components import Component

# Wheels take these from the machine that builds them. The runtime's own builds come with their recipes.
REPLACEMENTS = {"libcrypt": "libcrypt.so.1", "libkeyutils": "libkeyutils.so.1"}
# The licences of these demand no source.
PERMISSIVE = {
    *("libcom_err", "libcrypto", "libgssapi_krb5", "libk5crypto", "libkrb5", "libkrb5support", "liblber", "libldap"),
    *("libpq", "libsasl2", "libssl", "libscipy_openblas64_", "libXau", "libavif", "libbrotlicommon", "libbrotlidec"),
    *("libfreetype", "libharfbuzz", "libjpeg", "liblcms2", "liblzma", "libopenjp2", "libpng16", "libsharpyuv"),
    *("libtiff", "libwebp", "libwebpdemux", "libwebpmux", "libxcb", "libzstd"),
}
# The source packages of wheels whose source is published under another name.
SOURCE_DISTRIBUTIONS = {"psycopg-binary": "psycopg-c"}
READ_ICONV_VERSION = """
import ctypes, lxml.etree
number = ctypes.c_int.in_dll(ctypes.CDLL(lxml.etree.__file__), "_libiconv_version").value
print(*divmod(number, 256), sep=".")
"""


def replace_libraries(site_packages: Path, own_libraries: Path) -> None:
    """Replace the GNU-licensed libraries inside wheels with links to the runtime's own builds.

    Refuse any other bundled library that is not listed as permissive.
    """
    for library in sorted(site_packages.glob("*.libs/*")):
        name = library.name.partition("-")[0]
        if name in REPLACEMENTS:
            replacement = own_libraries / REPLACEMENTS[name]
            if not replacement.is_file():
                raise BuildError(f"The runtime has no {replacement.name}, which must replace {library.name}.")
            library.unlink()
            library.symlink_to(os.path.relpath(replacement, library.parent))
        elif name not in PERMISSIVE:
            path = library.relative_to(site_packages)
            raise BuildError(f"Check the licence of {path}, and list the library in tools/bundle/copyleft.py.")


def describe_iconv(python: Path, wheels: Iterable[Component]) -> Component:
    """Return the `Component` for the libiconv that is compiled into lxml.

    It names the sources of both libiconv and lxml, because a rebuild needs both.
    """
    [lxml] = (wheel for wheel in wheels if wheel.name == "lxml")
    version = run(python, "-I", "-B", "-c", READ_ICONV_VERSION).strip()
    archive = f"https://ftp.gnu.org/pub/gnu/libiconv/libiconv-{version}.tar.gz"
    return Component(
        name="lxml-libiconv",
        version=version,
        licence="LGPL-2.1-only",
        origin=lxml.origin,
        source="https://www.gnu.org/software/libiconv/",
        licence_files=lxml.licence_files,
        exact_source=f"{archive} and {name_source_distribution(lxml.name, lxml.version)}",
    )


def name_source_distribution(wheel: str, version: str) -> str:
    """Return the command that downloads the source of a wheel."""
    name = SOURCE_DISTRIBUTIONS.get(wheel, wheel)
    return f"pip download --no-deps --no-binary {name} {name}=={version}"
