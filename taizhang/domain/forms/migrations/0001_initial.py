import django.contrib.postgres.fields
import django.db.models.deletion
import taizhang.kernel.ids
from django.db import migrations, models

from taizhang.core.migration_operations import CreateModels


class Migration(migrations.Migration):

    initial = True

    dependencies = [
        ('orgs', '0001_initial'),
    ]

    operations = [
        CreateModels([
            migrations.CreateModel(
                name='Cap',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('starts_on', models.DateField()),
                    ('level', models.CharField(choices=[('W', 'Committee'), ('Z', 'General branch'), ('S', 'Branch')], max_length=1)),
                    ('minutes', models.PositiveSmallIntegerField()),
                    ('document', models.CharField(max_length=200)),
                    ('set_by_name', models.CharField(max_length=120)),
                    ('set_at', models.DateTimeField()),
                ],
                options={
                    'ordering': ('-starts_on', '-id'),
                    'constraints': [models.CheckConstraint(condition=models.Q(('minutes__gte', 1), ('minutes__lte', 600)), name='a_cap_is_some_minutes'), models.UniqueConstraint(fields=('level', 'starts_on'), name='a_level_gets_one_cap_a_day')],
                },
            ),
            migrations.CreateModel(
                name='CollectionForm',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('title', models.CharField(max_length=120)),
                    ('purpose', models.CharField(max_length=300)),
                    ('document', models.CharField(max_length=200)),
                    ('clause', models.CharField(max_length=60)),
                    ('frequency', models.CharField(choices=[('once', 'once'), ('month', 'monthly'), ('quarter', 'quarterly'), ('half_year', 'half-yearly'), ('year', 'yearly')], max_length=10)),
                    ('kinds', django.contrib.postgres.fields.ArrayField(base_field=models.CharField(max_length=20), size=None)),
                    ('categories', django.contrib.postgres.fields.ArrayField(base_field=models.CharField(max_length=1), size=None)),
                    ('expires_on', models.DateField()),
                    ('drafted_by_name', models.CharField(max_length=120)),
                    ('drafted_at', models.DateTimeField()),
                    ('registered_by_name', models.CharField(blank=True, max_length=120)),
                    ('registered_at', models.DateTimeField(null=True)),
                    ('withdrawn_by_name', models.CharField(blank=True, max_length=120)),
                    ('withdrawn_at', models.DateTimeField(null=True)),
                    ('withdrawn_because', models.CharField(blank=True, max_length=200)),
                    ('organization', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='forms_issued', to='orgs.organization')),
                ],
                options={
                    'ordering': ('title', 'id'),
                    'constraints': [models.CheckConstraint(condition=models.Q(('withdrawn_at__isnull', True), models.Q(('withdrawn_because', ''), _negated=True), _connector='OR'), name='a_form_is_withdrawn_for_a_reason')],
                },
            ),
            migrations.CreateModel(
                name='Effort',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('month', models.DateField()),
                    ('source', models.CharField(max_length=60)),
                    ('times', models.PositiveIntegerField(default=0)),
                    ('inputs', models.PositiveIntegerField(default=0)),
                    ('filled', models.PositiveIntegerField(default=0)),
                    ('seconds', models.PositiveIntegerField(default=0)),
                    ('organization', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='efforts', to='orgs.organization')),
                ],
                options={
                    'ordering': ('month', 'source'),
                    'indexes': [models.Index(fields=['month', 'source'], name='effort_of_month')],
                    'constraints': [models.UniqueConstraint(fields=('organization', 'month', 'source'), name='effort_is_one_row_a_cause'), models.CheckConstraint(condition=models.Q(('month__day', 1)), name='a_month_is_its_first_day')],
                },
            ),
            migrations.CreateModel(
                name='Question',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('order', models.PositiveSmallIntegerField()),
                    ('label', models.CharField(max_length=80)),
                    ('meaning', models.CharField(db_index=True, max_length=80)),
                    ('type', models.CharField(choices=[('number', 'number'), ('text', 'text'), ('day', 'day'), ('choice', 'choice'), ('yes_no', 'yes or no')], max_length=10)),
                    ('unit', models.CharField(blank=True, max_length=20)),
                    ('help', models.CharField(blank=True, max_length=200)),
                    ('choices', django.contrib.postgres.fields.ArrayField(base_field=models.CharField(max_length=60), default=list, size=None)),
                    ('source', models.CharField(blank=True, max_length=40)),
                    ('form', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='questions', to='burden.collectionform')),
                ],
                options={
                    'ordering': ('order',),
                    'constraints': [models.UniqueConstraint(fields=('form', 'meaning'), name='a_form_asks_for_a_thing_once'), models.UniqueConstraint(fields=('form', 'order'), name='a_field_has_its_place')],
                },
            ),
            migrations.CreateModel(
                name='Sending',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('period', models.CharField(max_length=10)),
                    ('due_on', models.DateField()),
                    ('organizations', models.PositiveIntegerField()),
                    ('seconds_each', models.PositiveIntegerField()),
                    ('over_cap', models.PositiveIntegerField(default=0)),
                    ('basis', models.CharField(blank=True, max_length=300)),
                    ('sent_by_name', models.CharField(max_length=120)),
                    ('sent_at', models.DateTimeField()),
                    ('form', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='sendings', to='burden.collectionform')),
                ],
                options={
                    'ordering': ('-sent_at', '-id'),
                    'constraints': [models.UniqueConstraint(fields=('form', 'period'), name='a_form_is_sent_once_a_period'), models.CheckConstraint(condition=models.Q(('over_cap', 0), models.Q(('basis', ''), _negated=True), _connector='OR'), name='nothing_goes_over_the_cap_without_a_basis')],
                },
            ),
            migrations.CreateModel(
                name='Answer',
                fields=[
                    ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                    ('values', models.JSONField(default=dict)),
                    ('draft', models.JSONField(default=dict)),
                    ('submitted_by_id', models.UUIDField(null=True)),
                    ('submitted_by_name', models.CharField(blank=True, max_length=120)),
                    ('submitted_at', models.DateTimeField(null=True)),
                    ('organization', models.ForeignKey(on_delete=django.db.models.deletion.PROTECT, related_name='answers', to='orgs.organization')),
                    ('sending', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='answers', to='burden.sending')),
                ],
                options={
                    'ordering': ('id',),
                    'indexes': [models.Index(fields=['organization', 'submitted_at'], name='answer_of_organization')],
                    'constraints': [models.UniqueConstraint(fields=('sending', 'organization'), name='an_organization_answers_a_sending_once')],
                },
            ),
        ]),
    ]
