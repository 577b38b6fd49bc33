"""Files of a gathering: checked by content, stored once by their SHA-256, served without camera metadata."""

from taizhang.domain.records.actions.evidence import (
    Arrived,
    Upload,
    arrived,
    forget,
    hash_upload,
    keep,
    served,
)

__all__ = ["Arrived", "Upload", "arrived", "forget", "hash_upload", "keep", "served"]
