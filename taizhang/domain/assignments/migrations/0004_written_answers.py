"""Let an assignment ask for a written answer. Stored assignments ask for none."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("assignments", "0003_repeated_demands")]

    operations = [
        migrations.AddField("assignment", "wants_words", models.BooleanField(db_default=False, default=False)),
    ]
