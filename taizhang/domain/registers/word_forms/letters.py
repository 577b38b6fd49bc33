"""Earlier import path of taizhang.domain.procedures.transfers.papers.

The target is named in a string, because it lies above this app. Only a file that keeps an earlier path may do that.
"""

import sys
from importlib import import_module

sys.modules[__name__] = import_module("taizhang.domain.procedures.transfers.papers")
