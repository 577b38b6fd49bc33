"""Put the compiled messages, and the pages of the manual that the help shows, into a wheel.

Who installs Taizhang is often not who runs it, and may not write there.
"""

import sys
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class Words(BuildHookInterface[Any]):
    """Compile the catalogue before the files of a wheel are gathered; a checkout compiles its own when it runs."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Compile what is stale, and add the pages."""
        if version == "editable":
            return
        sys.path.insert(0, self.root)
        from taizhang.config.catalogues import compile_stale

        compile_stale(Path(self.root) / "taizhang")
        for pattern in ("docs/burden*.md", "docs/configuring/*.md", "docs/using/*.md"):
            for page in Path(self.root).glob(pattern):
                build_data["force_include"][str(page)] = f"taizhang/{page.relative_to(self.root)}"
