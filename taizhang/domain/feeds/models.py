"""The model of calendar feeds, which calendar apps read at a secret URL."""

from datetime import date

from django.db import models

from taizhang.core.models import BaseModel
from taizhang.domain.orgs.models import Organization, Person


class FeedQuerySet(models.QuerySet["Feed"]):
    def active(self) -> FeedQuerySet:
        """Filter the feeds that are not revoked. Expired ones are included, because they can be renewed."""
        return self.filter(revoked_at__isnull=True)


class Feed(BaseModel):
    """A person's calendar subscription at a secret URL, for their own affairs or for one organisation.

    Only a hash of the URL's token is stored. Each time the feed is read, it shows what its owner may see at that time.
    """

    person = models.ForeignKey(Person, models.CASCADE, related_name="feeds")
    organization = models.ForeignKey(Organization, models.PROTECT, null=True, related_name="feeds")
    name = models.CharField(max_length=40, blank=True)  # The owner's name for the feed, usually that of a device.
    language = models.CharField(max_length=10)
    token_hash = models.CharField(max_length=64, unique=True)
    made_at = models.DateTimeField()
    expires_on = models.DateField()  # The last day on which the feed is served.
    revoked_at = models.DateTimeField(null=True)
    last_used_on = models.DateField(null=True)  # Only the day is stored, never the time, and only the owner sees it.

    objects = FeedQuerySet.as_manager()

    class Meta:
        ordering = ("-made_at", "-id")
        indexes = [models.Index(fields=["person", "made_at"], name="feed_of_person")]

    def __str__(self) -> str:
        return self.name

    def expired(self, on: date) -> bool:
        """Check whether the feed's last valid day is before `on`."""
        return self.expires_on < on
