from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('assessments', '0008_scheme_withdrawals'),
    ]

    operations = [
        migrations.AddField(
            model_name='objection',
            name='revision',
            field=models.PositiveSmallIntegerField(db_default=1, default=1),
        ),
        migrations.AlterField(
            model_name='override',
            name='kind',
            field=models.CharField(choices=[('override', 'Override'), ('unlock', 'Unlock'), ('correction', 'Correction'), ('decisions', 'Decisions')], max_length=10),
        ),
    ]
