import django.db.models.deletion
import taizhang.kernel.ids
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('orgs', '0019_results_of_imports'),
    ]

    operations = [
        migrations.CreateModel(
            name='ImportedRow',
            fields=[
                ('id', models.UUIDField(default=taizhang.kernel.ids.uuid7, editable=False, primary_key=True, serialize=False)),
                ('subject_id', models.UUIDField(db_index=True)),
                ('identity', models.CharField(blank=True, max_length=32)),
                ('hashes', models.JSONField()),
                ('run', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='imported_rows', to='orgs.importrun')),
            ],
            options={
                'indexes': [models.Index(fields=['identity'], name='imported_row_by_identity')],
            },
        ),
    ]
