from django.db import models
from taizhang.domain.audit.nouns import Noun

from taizhang.domain.orgs.models import Organization, PlacedQuerySet
from taizhang.domain.orgs.secrets import SecretField


class Honour(Noun):
    organization = models.ForeignKey(Organization, models.PROTECT, related_name="+")
    title = models.CharField(max_length=60)
    given_on = models.DateField()
    phone = SecretField(blank=True)

    objects = PlacedQuerySet.as_manager()
