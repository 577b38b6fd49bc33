import django.db.models.deletion
import taizhang.kernel.ids
from django.db import migrations, models

from taizhang.core.migration_operations import CreateModels


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('orgs', '0002_calendar_changes'),
        ('records', '0004_paperupload'),
    ]

    operations = [
        CreateModels([
            migrations.CreateModel(
                name='Fingerprint',
                fields=[
                    ('sha256', models.CharField(max_length=64, primary_key=True, serialize=False)),
                    ('bits', models.BigIntegerField()),
                ],
            ),
            migrations.CreateModel(
                name='Oddity',
                fields=[
                    ('id', models.UUIDField(editable=False, primary_key=True, serialize=False)),
                    ('kind', models.CharField(choices=[('picture', 'Picture'), ('minutes', 'Minutes'), ('places', 'Places'), ('bunching', 'Bunching')], max_length=10)),
                    ('happened_on', models.DateField()),
                    ('count', models.PositiveIntegerField()),
                    ('whole', models.PositiveIntegerField(null=True)),
                    ('since', models.DateField(null=True)),
                    ('noticed_at', models.DateTimeField()),
                    ('activity', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='oddities', to='records.activity')),
                    ('organization', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='oddities', to='orgs.organization')),
                    ('other', models.ForeignKey(null=True, on_delete=django.db.models.deletion.PROTECT, related_name='+', to='records.activity')),
                ],
                options={
                    'verbose_name_plural': 'oddities',
                    'ordering': ('-happened_on', '-id'),
                    'indexes': [models.Index(fields=['organization', 'happened_on'], name='oddity_of_organization'), models.Index(fields=['happened_on', 'id'], name='oddity_by_day')],
                    'constraints': [models.CheckConstraint(condition=models.Q(models.Q(('activity', None), ('kind', 'bunching'), ('since__isnull', False), ('whole__isnull', False)), models.Q(models.Q(('kind', 'bunching'), _negated=True), ('activity__isnull', False), ('other__isnull', False)), _connector='OR'), name='an_oddity_shows_in_two_records_or_a_period')],
                },
            ),
            migrations.CreateModel(
                name='Clarification',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('says', models.CharField(choices=[('explained', 'Explained'), ('all_right', 'All Right'), ('unclear', 'Unclear'), ('open', 'Open')], max_length=10)),
                    ('words', models.CharField(blank=True, max_length=300)),
                    ('at', models.DateTimeField()),
                    ('person', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='clarifications', to='orgs.person')),
                    ('oddity', models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.PROTECT, related_name='clarifications', to='oddities.oddity')),
                ],
                options={
                    'ordering': ('id',),
                    'indexes': [models.Index(fields=['oddity', 'id'], name='clarification_of_oddity')],
                },
            ),
        ]),
    ]
