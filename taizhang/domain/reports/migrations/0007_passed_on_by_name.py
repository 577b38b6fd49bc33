from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("reports", "0006_policy_documents")]

    operations = [
        migrations.AddField(model_name="report", name="passed_to_id", field=models.UUIDField(null=True)),
        migrations.AddField(
            model_name="report",
            name="passed_to_name",
            field=models.CharField(blank=True, db_default="", default="", max_length=120),
        ),
    ]
