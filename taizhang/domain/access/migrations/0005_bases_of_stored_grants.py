"""Record with which post or membership the stored business roles came, so that they end with it."""

from django.db import migrations
from django.db.models import Exists, OuterRef, Q

BRANCH_ROLES = ("secretary", "recorder")
BUSINESS_ROLES = (*BRANCH_ROLES, "office", "district_office", "leader")


def record_bases(apps, schema_editor):
    during = Q(
        Q(ends_on__isnull=True) | Q(ends_on__gte=OuterRef("starts_on")),
        person=OuterRef("person"),
        organization=OuterRef("organization"),
    )
    posts = apps.get_model("orgs", "Post").objects.filter(during)
    memberships = apps.get_model("orgs", "Membership").objects.filter(during)
    grants = apps.get_model("access", "Grant").objects
    grants.filter(Exists(memberships), role__in=BRANCH_ROLES).update(basis="membership")
    grants.filter(Exists(posts), role__in=BUSINESS_ROLES).update(basis="post")
    grants.filter(Exists(posts.filter(kind="secretary")), role="secretary").update(basis="secretary")


class Migration(migrations.Migration):
    dependencies = [("access", "0004_attempts_recoveries_bases"), ("orgs", "0007_undone_imports")]

    operations = [migrations.RunPython(record_bases, migrations.RunPython.noop)]
