"""Earlier import path of taizhang.web.imports.pages, for modules that still use it.

The target is named in a string, because it lies above this folder. Only a file that keeps an earlier path may do that.
"""

import sys
from importlib import import_module

sys.modules[f"{__name__}.pages"] = import_module("taizhang.web.imports.pages")
