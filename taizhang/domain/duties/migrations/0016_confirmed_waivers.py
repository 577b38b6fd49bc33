from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("duties", "0015_judgements")]

    operations = [
        migrations.AddField(model_name="waiver", name="requested_at", field=models.DateTimeField(null=True)),
        migrations.AddField(model_name="waiver", name="confirmed_at", field=models.DateTimeField(null=True)),
    ]
