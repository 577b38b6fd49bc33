from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('inspections', '0018_own_numbers'),
    ]

    operations = [
        # PostgreSQL 18 would keep the old name in a NOT NULL constraint, so it is dropped before the renaming.
        migrations.AlterField(
            model_name='findingobjection', name='words', field=models.CharField(max_length=1000, null=True)
        ),
        migrations.RenameField(model_name='findingobjection', old_name='words', new_name='text'),
        migrations.AlterField(model_name='findingobjection', name='text', field=models.CharField(max_length=2000)),
        migrations.AlterField(
            model_name='findingobjection', name='answer', field=models.CharField(blank=True, max_length=2000)
        ),
        migrations.AddField(model_name='findingobjection', name='by_id', field=models.UUIDField(null=True)),
        migrations.AddField(model_name='findingobjection', name='answered_by_id', field=models.UUIDField(null=True)),
        migrations.AddConstraint(
            model_name='findingobjection',
            constraint=models.CheckConstraint(
                condition=models.Q(answered_by_id__isnull=True)
                | models.Q(by_id__isnull=True)
                | ~models.Q(answered_by_id=models.F('by_id')),
                name='another_answers_an_objection_to_a_finding',
            ),
        ),
    ]
