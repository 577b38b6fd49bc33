"""Give a Python program that a test starts the clock of that test. Python imports this file when it starts."""

import os
import time
from contextlib import suppress

if offset := os.environ.get("TEST_CLOCK_OFFSET"):
    with suppress(ImportError):  # Another program's own Python, such as LibreOffice's, lacks the library.
        import time_machine

        time_machine.travel(time.time() + float(offset)).start()
