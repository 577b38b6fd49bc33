"""The former import path of a query of seals."""

from taizhang.domain.duties.seals import find_known_day

__all__ = ["find_known_day"]
