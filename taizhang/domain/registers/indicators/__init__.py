"""The subjects of every register: its entries on a day, and their changes and logs in a period."""

from taizhang.domain.indicators.catalogue import register_subjects
from taizhang.domain.registers.indicators.subjects import list_subjects

register_subjects(list_subjects)
