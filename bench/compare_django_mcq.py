"""Run the load test of `bench.exams` on django-mcq 0.4, a quiz app, with the same Python, gunicorn and PostgreSQL.

    pip install --no-deps --target FOLDER django-mcq==0.4
    PYTHONPATH=FOLDER .venv/bin/python -m bench.compare_django_mcq > bench/results/DAY-mcq.json

Like Taizhang, django-mcq shows one question per page and stores each answer. It has no time limit, no random selection
of questions, no access codes and only one type of question, and it stores nothing when a candidate starts. Its
candidates are signed in before the test, and its pages have no surrounding layout.
"""

import atexit
import json
import shutil
import sys
import tempfile
from dataclasses import replace
from datetime import date
from importlib import import_module
from pathlib import Path
from typing import Any

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.management import call_command
from django.core.wsgi import get_wsgi_application
from django.test import Client
from django.urls import include, path

from bench import http_load
from bench.__main__ import machine
from bench.measurements import Figure
from taizhang.config.machine import measure_machine
from taizhang.config.postgres import database
from taizhang.config.postgres.server import ensure_running
from taizhang.config.sizing import THREADS, count_workers

QUIZ = "/q/1/"
QUESTIONS = 20
OPTIONS = 4
APPS = ("auth", "contenttypes", "sessions", "messages", "staticfiles")
MIDDLEWARE = [
    "django.contrib.sessions.middleware.SessionMiddleware",
    "django.middleware.csrf.CsrfViewMiddleware",
    "django.contrib.auth.middleware.AuthenticationMiddleware",
    "django.contrib.messages.middleware.MessageMiddleware",
]
FRAME = "<!doctype html>{% block quiz_css %}{% endblock %}{% block quiz_body %}{% endblock %}"
urlpatterns: list[Any] = []


def load_site(folder: str, *, pool: bool = True) -> Any:
    """Set the app up over the database of a folder, and return it for a server."""
    loaders = [
        ("django.template.loaders.locmem.Loader", {"quiz_base.html": FRAME}),
        "django.template.loaders.app_directories.Loader",
    ]
    options = {
        "loaders": [("django.template.loaders.cached.Loader", loaders)],
        "context_processors": ["django.contrib.auth.context_processors.auth"],
    }
    settings.configure(
        SECRET_KEY=folder,
        ALLOWED_HOSTS=[http_load.HOST],
        ROOT_URLCONF=__name__,
        STATIC_URL="/static/",
        INSTALLED_APPS=[*(f"django.contrib.{name}" for name in APPS), "quiz"],
        MIDDLEWARE=MIDDLEWARE,
        TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "OPTIONS": options}],
        DATABASES={"default": database.database_settings(Path(folder), "owner", pool=pool)},
    )
    site = get_wsgi_application()
    urlpatterns.append(path("", include("quiz.urls")))
    return site


def measure(folder: str) -> list[Figure]:
    """Fill a new database, serve it, and let the hall sit."""
    ensure_running(Path(folder))
    load_site(folder, pool=False)
    call_command("migrate", verbosity=0)
    quiz = import_module("quiz.models")
    port = http_load.find_free_port()
    phones = _create_data(quiz, port)
    database.analyze(Path(folder))
    workers = count_workers(measure_machine())
    options = f"--bind {http_load.HOST}:{port} --workers {workers} --threads {THREADS} --preload --log-level warning"
    command = [
        sys.executable,
        "-m",
        "gunicorn",
        *options.split(),
        "--no-control-socket",
        f"bench.compare_django_mcq:load_site({folder!r})",
    ]
    with http_load.serving(command, port) as server:
        figures = http_load.sit(phones, server, lambda phone: phone.open("/q/"), lambda phone: phone.open(QUIZ))
    stored: dict[str, list[str]] = {}
    for student, answer in quiz.StudentAnswer.objects.order_by("id").values_list("student_id", "answer_id"):
        stored.setdefault(str(student), []).append(str(answer))
    http_load.require_stored(phones, stored)
    return figures


def _create_data(quiz: Any, port: int) -> list[http_load.Phone]:
    paper = quiz.Quiz.objects.create(name="试卷", subject=quiz.Subject.objects.create(name="题库"))
    for number in range(QUESTIONS):
        question = paper.questions.create(text=f"第{number}种会议多久召开一次？")
        for place in range(OPTIONS):
            question.answers.create(text=f"每{place + 1}个月一次", is_correct=not place)
    phones = []
    for number in range(http_load.PEOPLE):
        user = get_user_model().objects.create(username=f"member{number}")
        client = Client()
        client.force_login(user)
        phones.append(http_load.Phone(port, str(user.pk), {"sessionid": client.cookies["sessionid"].value}))
    return phones


if __name__ == "__main__":
    home = tempfile.mkdtemp(prefix="tz-bench-")
    atexit.register(shutil.rmtree, home)  # after the database has stopped
    measured = [replace(figure, at_most=None).values() for figure in measure(home)]
    print(
        json.dumps(
            {"day": f"{date.today()}", "machine": machine(), "benchmarks": {"compare_django_mcq": measured}}, indent=1
        )
    )
