"""Rename the model; its table stays."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("oddities", "0001_initial")]

    operations = [
        migrations.AlterModelTable("Oddity", "oddities_oddity"),
        migrations.RenameModel("Oddity", "Anomaly"),
        migrations.AlterModelOptions("Anomaly", {"ordering": ("-happened_on", "-id"), "verbose_name_plural": "anomalies"}),
    ]
