"""Rename the model; its table stays."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("policies", "0001_initial")]

    operations = [
        migrations.AlterModelTable("Warrant", "policies_warrant"),
        migrations.RenameModel("Warrant", "LegalBasis"),
        migrations.AlterModelOptions("LegalBasis", {"ordering": ("-starts_on", "-id"), "verbose_name_plural": "legal bases"}),
    ]
