"""Files of a gathering: checked by content, stored once by their SHA-256, pictures without their metadata."""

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
