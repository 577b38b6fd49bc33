"""API endpoints of the module; importing a file registers them."""

from taizhang.modules.exams.endpoints import banks, exams

__all__ = ["banks", "exams"]
