"""Clear what ended imports still quote from their files: the questions, and the answers that no next file recalls."""

from django.db import migrations

DESTINATION = ("register", "new", "organization")


def clear_questions(apps, schema_editor):
    runs = apps.get_model("orgs", "ImportRun").objects
    ended = runs.exclude(state__in=("previewed", "applying"))
    ended.exclude(questions=[]).update(questions=[])
    not_imported = ended.exclude(state="applied").exclude(kind="blank-form").exclude(answers={})
    for key, answers in not_imported.values_list("pk", "answers"):
        runs.filter(pk=key).update(answers={name: answers[name] for name in DESTINATION if name in answers})


class Migration(migrations.Migration):
    dependencies = [("orgs", "0017_exempt_shares")]

    operations = [migrations.RunPython(clear_questions, migrations.RunPython.noop)]
