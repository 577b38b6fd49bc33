from django.db import migrations, models

# One pair of columns held both an answer and a withdrawal. The audit trail names who withdrew.
SEPARATE_WITHDRAWALS = """
UPDATE cases_verdictobjection SET withdrawn_at = answered_at, answered_at = NULL, answered_by_name = ''
WHERE upheld IS NULL AND answered_at IS NOT NULL
"""
JOIN_WITHDRAWALS = "UPDATE cases_verdictobjection SET answered_at = withdrawn_at WHERE withdrawn_at IS NOT NULL"


class Migration(migrations.Migration):

    dependencies = [
        ('cases', '0007_filers_of_cleared_cases'),
    ]

    operations = [
        # PostgreSQL 18 would keep the old name in a NOT NULL constraint, so it is dropped before the renaming.
        migrations.AlterField(
            model_name='verdictobjection', name='words', field=models.CharField(max_length=400, null=True)
        ),
        migrations.AlterField(
            model_name='verdictobjection', name='ended_by_name', field=models.CharField(blank=True, max_length=120, null=True)
        ),
        migrations.RenameField(model_name='verdictobjection', old_name='words', new_name='text'),
        migrations.RenameField(model_name='verdictobjection', old_name='by_person_id', new_name='by_id'),
        migrations.RenameField(model_name='verdictobjection', old_name='ended_at', new_name='answered_at'),
        migrations.RenameField(model_name='verdictobjection', old_name='ended_by_name', new_name='answered_by_name'),
        migrations.AlterField(model_name='verdictobjection', name='text', field=models.CharField(max_length=2000)),
        migrations.AlterField(
            model_name='verdictobjection', name='answer', field=models.CharField(blank=True, max_length=2000)
        ),
        migrations.AlterField(
            model_name='verdictobjection', name='answered_by_name', field=models.CharField(blank=True, max_length=120)
        ),
        migrations.AddField(model_name='verdictobjection', name='answered_by_id', field=models.UUIDField(null=True)),
        migrations.AddField(model_name='verdictobjection', name='withdrawn_at', field=models.DateTimeField(null=True)),
        migrations.AddConstraint(
            model_name='verdictobjection',
            constraint=models.CheckConstraint(
                condition=models.Q(answered_by_id__isnull=True)
                | models.Q(by_id__isnull=True)
                | ~models.Q(answered_by_id=models.F('by_id')),
                name='another_answers_an_objection_to_a_verdict',
            ),
        ),
        migrations.RunSQL(SEPARATE_WITHDRAWALS, JOIN_WITHDRAWALS),
    ]
