from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("inspections", "0012_plain_labels")]

    operations = [
        migrations.AlterField(
            model_name="finding",
            name="came_to_light",
            field=models.CharField(
                choices=[
                    ("regular", "regular inspection"),
                    ("random", "random check"),
                    ("unannounced", "unannounced visit"),
                    ("review", "review meeting"),
                    ("records", "everyday work"),
                    ("self-check", "self-check"),
                    ("complaint", "complaint investigation"),
                    ("recheck", "re-check"),
                ],
                max_length=12,
            ),
        ),
    ]
