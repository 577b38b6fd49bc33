"""The log says when, and who was refused; it keeps no secret, no stored value and nothing of anonymous people."""

import logging
import re

import pytest
from django.db import IntegrityError, connection, transaction
from django.test import Client
from django.urls import reverse

from taizhang.config.logs import ANONYMOUS_PATHS, LineFormatter
from tests.web.cast import browser_of, someone

pytestmark = pytest.mark.django_db
SECRET = "k7QD2M5AwX3EhH6Bk7QD2M5AwX3EhH6Bk7QD2M5AwX3"


def written(caplog):
    """Return the records as the installation's own handler writes them."""
    (formatter,) = [one.formatter for one in logging.root.handlers if isinstance(one.formatter, LineFormatter)]
    return "\n".join(formatter.format(record) for record in caplog.records)


@pytest.mark.parametrize(
    "address", ["/feeds/{}.ics", "/feeds/{}", "/check-in/{}/", "/filters/{}/", "/certificates/{}/"]
)
def test_an_address_that_opens_something_is_cut(caplog, address):
    assert browser_of(someone("wang")).put(address.format(SECRET)).status_code >= 400
    assert Client(enforce_csrf_checks=True).post(address.format(SECRET)).status_code >= 400
    assert len(caplog.records) == 2
    assert SECRET not in caplog.text


def test_a_refusal_names_the_account_and_the_moment_with_its_zone(caplog):
    assert browser_of(someone("wang")).get("/grants/").status_code == 403
    assert re.fullmatch(
        r"\S+ [\d:.]+\+08:00 WARNING django.request: Forbidden: /grants/ \(account 'wang'\)", written(caplog)
    )


@pytest.mark.parametrize("page", ["case_new", "case_receipt", "case_receipt_rating", "reviewing:casting"])
def test_a_mistake_on_an_anonymous_page_leaves_no_moment(caplog, page):
    assert reverse(page).startswith(ANONYMOUS_PATHS)
    assert browser_of(someone("wang")).post(reverse(page), {"code": "none"}).status_code == 422
    assert Client(enforce_csrf_checks=True).post(reverse(page)).status_code == 403
    assert caplog.records == []


def test_a_traceback_holds_no_row_no_number_and_no_secret(caplog):
    try:
        with transaction.atomic(), connection.cursor() as cursor:
            cursor.execute("CREATE TEMPORARY TABLE people (name text, age int NOT NULL)")
            cursor.execute("INSERT INTO people VALUES (%s, NULL)", ["王\n秀英"])
    except IntegrityError:
        logging.getLogger("taizhang").exception("At /feeds/%s.ics for %s", SECRET, "13812345678")
    text = written(caplog).replace('["王\\n秀英"]', "")  # this file's own line
    assert "violates not-null constraint" in text
    assert ["秀英" in text, SECRET in text, "13812345678" in text] == [False, False, False]
