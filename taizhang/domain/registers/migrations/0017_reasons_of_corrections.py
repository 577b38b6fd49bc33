from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("registers", "0016_people_of_entries")]

    operations = [
        migrations.AddField(
            model_name="correction",
            name="reason",
            field=models.CharField(blank=True, db_default="", default="", max_length=300),
        ),
    ]
