"""Give a Python program that a test starts the clock of that test. Python imports this file when it starts."""

import os
import sys
import time
from contextlib import suppress

OFFSET = os.environ.get("TEST_CLOCK_OFFSET")
FILE_READER = "taizhang.kernel.system.isolation"  # It starts for every imported file, and never reads the clock.

if OFFSET and FILE_READER not in sys.orig_argv:
    sys.modules["pytest"] = None  # The library would import it, which takes longer than most commands.
    with suppress(ImportError):  # Another program's own Python, such as LibreOffice's, lacks the library.
        import time_machine

        time_machine.travel(time.time() + float(OFFSET)).start()
    del sys.modules["pytest"]
