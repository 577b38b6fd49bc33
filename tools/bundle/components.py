"""List the components of the bundle, and collect their licences."""

import csv
import shutil
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path

LIST = "components.csv"
LICENCES = "licences"
HEADINGS = ("name", "version", "licence", "origin", "source", "licence_folder", "exact_source")


@dataclass(frozen=True)
class Component:
    """A package that the bundle contains in whole or in part."""

    name: str
    version: str
    licence: str
    origin: str  # The distribution that built it, such as PyPI or Debian.
    source: str  # The address of its project.
    licence_files: Mapping[str, Path]  # Keyed by their path in the licence folder.
    exact_source: str = ""  # Where to get the source of this exact build, as the GNU licences require.

    @property
    def licence_name(self) -> str:
        """The name of the component's licence, or the first line of its text if the metadata has no name."""
        titles = (path.read_text("utf-8").strip().partition("\n")[0] for path in self.licence_files.values())
        return self.licence or next(titles, "")

    @property
    def licence_folder(self) -> Path:
        """The folder of the component's licence files, relative to the bundle's top folder."""
        return Path(LICENCES, self.origin, self.name.lstrip("@").replace("/", "-"))


def list_files(folder: Path) -> dict[str, Path]:
    """Return a dictionary of all files below `folder`, keyed by their paths relative to `folder`."""
    return {str(path.relative_to(folder)): path for path in sorted(folder.rglob("*")) if path.is_file()}


def write_components(top: Path, components: Iterable[Component]) -> None:
    """Write the list of components, and copy the licence texts that each one supplies."""
    with (top / LIST).open("w", encoding="utf-8", newline="") as file:
        table = csv.writer(file)
        table.writerow(HEADINGS)
        for component in sorted(components, key=lambda component: (component.origin, component.name.lower())):
            folder = component.licence_folder if component.licence_files else ""
            identity = (component.name, component.version, component.licence_name, component.origin)
            table.writerow((*identity, component.source, folder, component.exact_source))
            _copy_licence(top, component)


def _copy_licence(top: Path, component: Component) -> None:
    for name, source in component.licence_files.items():
        target = top / component.licence_folder / name
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(source, target)
