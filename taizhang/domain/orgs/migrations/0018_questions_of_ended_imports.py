"""Clear the questions and answers that cancelled, failed and undone imports still quote from their files."""

from django.db import migrations

DESTINATION = ("register", "new", "organization")


def clear_questions(apps, schema_editor):
    runs = apps.get_model("orgs", "ImportRun").objects
    ended = runs.exclude(state__in=("previewed", "applying", "applied"))
    ended.exclude(questions=[]).update(questions=[])
    not_imported = ended.exclude(kind="blank-form").exclude(answers={})
    for key, answers in not_imported.values_list("pk", "answers"):
        runs.filter(pk=key).update(answers={name: answers[name] for name in DESTINATION if name in answers})


class Migration(migrations.Migration):
    dependencies = [("orgs", "0017_exempt_shares")]

    operations = [migrations.RunPython(clear_questions, migrations.RunPython.noop)]
