"""Earlier import path of taizhang.domain.switches.definitions."""

from taizhang.domain.switches.definitions import Switch

__all__ = ["Switch"]
