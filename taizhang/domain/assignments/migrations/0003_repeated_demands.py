"""Let a later document repeat a demand. `merge_demands` joins those that are stored, after the migrations."""

import django.contrib.postgres.fields
from django.db import migrations, models

import taizhang.kernel.ids

ORIGINS = [
    ("hand", "Assignment"),
    ("requirement", "Demand of a document"),
    ("key-item", "Key item"),
    ("resolution", "Decision of a meeting"),
]


class Migration(migrations.Migration):
    dependencies = [("assignments", "0002_key_items_and_resolutions")]

    operations = [
        migrations.AlterField("assignment", "origin", models.CharField(choices=ORIGINS, max_length=12)),
        migrations.AddField("recipient", "is_merged", models.BooleanField(db_default=False, default=False)),
        migrations.AddField("watchedrow", "is_added", models.BooleanField(db_default=False, default=False)),
        migrations.CreateModel(
            name="Repetition",
            fields=[
                (
                    "id",
                    models.UUIDField(
                        default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False
                    ),
                ),
                ("entry_id", models.UUIDField()),
                ("report_id", models.UUIDField(db_index=True)),
                ("text", models.TextField()),
                ("made_on", models.DateField()),
                ("due_on", models.DateField()),
                ("row_ids", django.contrib.postgres.fields.ArrayField(base_field=models.UUIDField(), size=None)),
                (
                    "recipient",
                    models.ForeignKey(on_delete=models.PROTECT, related_name="repetitions", to="assignments.recipient"),
                ),
            ],
            options={"ordering": ("made_on", "entry_id")},
        ),
    ]
