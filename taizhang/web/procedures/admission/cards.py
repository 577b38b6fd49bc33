"""What the page of an admission leaves out of its forms."""

from collections.abc import Collection

from taizhang.web.procedures.roster.cards import RosterCard

STORAGE_PLACE = "kept_at"  # a field of the logs of observation


class AdmissionCard(RosterCard):
    """The steps of an admission, whose papers are kept in one place."""

    def list_seldom_columns(self) -> Collection[str]:
        """Do not ask again in each report where the papers are kept."""
        return [STORAGE_PLACE]
