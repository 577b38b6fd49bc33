import django.contrib.postgres.fields
import django.db.models.deletion
from django.db import migrations, models

import taizhang.kernel.ids


class Migration(migrations.Migration):
    dependencies = [("registers", "0017_reasons_of_corrections")]

    operations = [
        migrations.CreateModel(
            name="StoredOutlook",
            fields=[
                (
                    "id",
                    models.UUIDField(
                        default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False
                    ),
                ),
                ("on", models.DateField()),
                ("basis", models.CharField(max_length=16)),
                ("light", models.CharField(blank=True, max_length=6)),
                ("due_on", models.DateField(null=True)),
                ("due_step", django.contrib.postgres.fields.ArrayField(base_field=models.TextField())),
                ("possible_on", models.DateField(null=True)),
                ("possible_step", django.contrib.postgres.fields.ArrayField(base_field=models.TextField())),
                (
                    "entry",
                    models.ForeignKey(
                        db_index=False,
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="stored_outlooks",
                        to="registers.entry",
                    ),
                ),
            ],
            options={
                "indexes": [models.Index(fields=["on", "basis", "light", "due_on"], name="register_outlook_by_light")],
                "constraints": [models.UniqueConstraint(fields=("entry", "on"), name="an_entry_has_one_outlook_a_day")],
            },
        ),
    ]
