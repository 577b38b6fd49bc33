"""Check that the data folder can be written to."""

from collections.abc import Iterator
from pathlib import Path

from taizhang.config.command_line.failures import describe_disk_error
from taizhang.config.disks import find_write_error
from taizhang.config.doctor.remark import Remark


def check_data_folder(home: Path) -> Iterator[Remark]:
    """Report a data folder that is read-only, full or closed to this account."""
    if (error := find_write_error(home)) and (remark := describe_disk_error(error)):
        yield remark
