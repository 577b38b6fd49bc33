"""Who may import what, and what the pages say on the way."""

import io
import socket
import threading
from dataclasses import replace
from time import monotonic, sleep
from urllib.parse import unquote, urlsplit

import openpyxl
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext

from taizhang.domain.orgs.actions.import_runs import IMPORT_KINDS, apply_in_transaction
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.models import ImportRun, Person
from taizhang.domain.orgs.models.import_run import ImportState
from tests.domain.orgs.imports.offering import BORN, divisions, member, sheet, workbook
from tests.journeys.first_year.pages import open_page
from tests.support.factories.orgs import SEED, id_number
from tests.support.scenarios.people import assemble
from tests.support.snapshots import built_once

pytestmark = pytest.mark.slow


@pytest.fixture
@built_once
def cast(db):
    return assemble()


def send(client, file: io.BytesIO, kind: str = "people", name: str = "名册.xlsx"):
    return client.post("/settings/?view=imports", {"kind": kind, "file": SimpleUploadedFile(name, file.getvalue())})


def words(client, url: str, **more) -> str:
    return client.get(url, **more).content.decode()


def test_whoever_may_not_import_is_told_who_may(cast, enter):
    for account in (cast.secretary, cast.leader, cast.system_admin):
        response = enter(account).get("/settings/?view=imports")
        assert response.status_code == 403 and "区" in response.content.decode()


def test_whoever_may_enter_paper_is_led_there(cast, enter):
    street, district = (
        words(enter(each), "/settings/?view=imports") for each in (cast.street_officer, cast.district_officer)
    )
    assert 'href="/paper/"' in street.partition("<main")[2] and 'href="/paper/"' not in district


def test_a_sent_file_is_previewed_and_nothing_is_written(cast, enter):
    client = enter(cast.street_officer)
    before = Person.objects.count()
    response = send(client, workbook(member(1), member(2)))
    run = ImportRun.objects.get()
    assert (response.status_code, response.url) == (302, f"/imports/{run.pk}/")
    page = words(client, response.url)
    assert "赵小乙" in page and "999***********" in page and id_number(1, BORN) not in page
    assert f"/imports/{run.pk}/application/" in page
    assert Person.objects.count() == before
    assert (run.offered_by_id, run.added) == (cast.street_officer.person_id, 2)
    assert "名册.xlsx" in words(client, "/settings/?view=imports")


@pytest.mark.parametrize(
    ("rows", "summary"),
    [
        ([["新支部", "汇金社区", ""]], "导入1行。"),
        ([["新支部", "汇金社区", ""], ["汇金社区第一支部", "", ""]], "共2项：1项新增 · 1项无变化。"),
        ([["汇金社区第一支部", "", "王师傅"]], "已读取1行。共2项：1项新增 · 1项无变化。一行可含多项内容。"),
        ([["新支部", "汇金社区", ""], ["某支部", "某地", ""]], "已读取2行。共1项：1项新增。"),
    ],
)
def test_the_parts_of_the_summary_add_up_to_its_total(cast, enter, rows, summary):
    client = enter(cast.district_officer)
    url = send(client, sheet([["党组织名称", "上级党组织", "副书记"], *rows]), kind="district").url
    assert open_page(client, url).list_parts("tz-import-counts")[0].text.startswith(summary)


def test_the_corrections_of_many_files_have_a_name_that_can_be_saved(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1, name=""))).url
    ImportRun.objects.update(file_name="、".join(f"第{n}党支部2018年度党员花名册（核对后）.xlsx" for n in range(7)))
    name = unquote(client.get(f"{url}corrections/")["Content-Disposition"].rpartition("'")[2])
    assert len(name.encode()) <= 255 and name.endswith(".xlsx") and "第0党支部" in name


def test_refused_rows_are_shown_with_their_sheet_and_without_a_way_to_apply(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1, name=""), member(2, branch="区教育局机关支部"))).url
    page = words(client, url)
    assert "姓名" in page and "区教育局机关支部" in page
    assert f"{url}application/" not in page and f"{url}corrections/" in page
    response = client.get(f"{url}corrections/")
    book = openpyxl.load_workbook(io.BytesIO(b"".join(response.streaming_content)))
    assert book.worksheets[0]["B2"].value == id_number(1, BORN)
    assert response["Content-Disposition"].startswith("attachment")
    response = client.post(f"{url}application/", follow=True)
    assert ImportRun.objects.get().state == ImportState.PREVIEWED
    assert "整体导入" in response.content.decode()


def test_a_wrong_file_is_a_sentence_on_the_page(cast, enter):
    client = enter(cast.street_officer)
    response = send(client, io.BytesIO(b"%PDF-1.7\n"))
    page = words(client, response.url if response.status_code == 302 else "/settings/?view=imports")
    assert "PDF" in page and not ImportRun.objects.exists()


def test_a_form_without_a_file_says_so(cast, enter):
    response = enter(cast.street_officer).post("/settings/?view=imports", {"kind": "people"})
    assert response.status_code == 422 and not ImportRun.objects.exists()


def test_an_import_is_for_whoever_offered_it(cast, enter):
    mine = enter(cast.street_officer)
    url = send(mine, workbook(member(1, name=""))).url
    district = enter(cast.district_officer)
    assert district.get(url).status_code == 200 and "名册.xlsx" in words(district, "/settings/?view=imports")
    assert f"{url}corrections/" not in words(district, url)
    assert district.get(f"{url}corrections/").status_code == 422
    assert district.post(f"{url}application/").status_code == 303
    assert district.post(f"{url}cancellation/").status_code == 303
    assert ImportRun.objects.get().state == ImportState.PREVIEWED
    theirs = send(district, workbook(member(2))).url
    assert mine.get(theirs).status_code == 404
    assert theirs not in words(mine, "/settings/?view=imports")


def test_discarding_deletes_the_file(cast, enter, files):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1))).url
    assert client.post(f"{url}cancellation/").url == "/settings/?view=imports"
    assert ImportRun.objects.get().state == ImportState.CANCELLED
    assert list(files.iterdir()) == []
    assert client.get(url).status_code == 200
    assert client.get(f"{url}corrections/").status_code == 422


def test_the_empty_roster_is_for_downloading(cast, enter):
    response = enter(cast.street_officer).get("/imports/template/")
    book = openpyxl.load_workbook(io.BytesIO(b"".join(response.streaming_content)))
    assert book.worksheets[0]["A1"].value == "姓名"


@pytest.mark.parametrize("count", [3, 30])
def test_the_list_asks_as_often_for_many_imports_as_for_few(cast, enter, count):
    from tests.support.factories.orgs import import_run

    for _each in range(count):
        run = import_run()
        ImportRun.objects.filter(pk=run.pk).update(offered_by_id=cast.street_officer.person_id)
    client = enter(cast.street_officer)
    client.get("/settings/?view=imports")
    with CaptureQueriesContext(connection) as queries:
        client.get("/settings/?view=imports")
    assert len(queries) <= 8, [query["sql"][:100] for query in queries]


def test_applying_goes_on_beside_the_request_until_everything_is_there(committed, enter):
    client = enter(committed.street_officer)
    url = send(client, workbook(*(member(serial) for serial in range(120)))).url
    assert client.post(f"{url}application/").url == url
    _finish()
    assert ImportRun.objects.get().state == ImportState.APPLIED
    assert Person.objects.filter(born_on=BORN).count() == 120
    assert "120" in words(client, url)
    assert client.get(f"{url}progress/", headers={"HX-Request": "true"})["HX-Redirect"] == url
    again = client.post(f"{url}application/", follow=True)
    assert "进度" in again.content.decode() and ImportRun.objects.get().state == ImportState.APPLIED


def test_divisions_are_founded_within_the_reach_of_whoever_sends_them(committed, enter):
    client = enter(committed.street_officer)
    url = send(client, divisions("410103010099,新社区居民委员会,410103010,village"), "divisions", "区划.csv").url
    client.post(f"{url}application/")
    _finish()
    run = ImportRun.objects.get()
    assert (run.state, run.because, run.added) == (ImportState.APPLIED, "", 1)


def test_progress_is_a_bar_while_it_lasts(committed, enter):
    from taizhang.domain.orgs.actions.import_runs import Progress

    client = enter(committed.street_officer)
    url = send(client, workbook(member(1))).url
    working = Progress(ImportRun.objects.get())
    working.claim()
    fragment = words(client, f"{url}progress/", headers={"HX-Request": "true"})
    assert "<progress" in fragment and f'hx-get="{url}progress/"' in fragment and "<html" not in fragment
    assert "<progress" in words(client, url)
    working.close()
    until = monotonic() + 10  # the server notices a moment later
    while "HX-Redirect" not in (response := client.get(f"{url}progress/")) and monotonic() < until:
        sleep(0.02)
    assert response["HX-Redirect"] == url
    assert ImportRun.objects.get().state == ImportState.FAILED


def test_a_connection_that_breaks_in_mid_upload_leaves_nothing(live, files):
    from tests.web.cast import browser_of

    client = browser_of(assemble().street_officer)
    part = 'Content-Disposition: form-data; name="file"; filename="a.xlsx"'
    body = f"--x\r\n{part}\r\n\r\n".encode() + workbook(member(1)).getvalue()
    lines = (
        "POST /settings/?view=imports HTTP/1.1",
        "Host: localhost",
        "Content-Type: multipart/form-data; boundary=x",
        f"Content-Length: {len(body) + 90_000}",
        f"Cookie: sessionid={client.cookies['sessionid'].value}",
    )
    head = "\r\n".join((*lines, "", ""))
    address = urlsplit(live)
    with socket.create_connection((address.hostname, address.port)) as link:
        link.sendall(head.encode() + body)
        link.shutdown(socket.SHUT_WR)
        link.recv(1000)
    assert not ImportRun.objects.exists()
    assert not files.exists() or list(files.iterdir()) == []


def _finish() -> None:
    """Wait for imports that go on beside the requests."""
    for thread in threading.enumerate():
        if thread.name.startswith("import "):
            thread.join(30)


def roster_without_standing() -> io.BytesIO:
    """A roster that does not say who is a formal member."""
    heads = ["姓名", "公民身份号码", "所在支部"]
    return sheet([heads, *([f"钱{sign}", id_number(serial), "汇金一支部"] for serial, sign in enumerate("甲乙丙", 50))])


def test_a_question_is_answered_with_one_tap_and_the_answer_can_be_changed(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, roster_without_standing()).url
    page = words(client, url)
    assert 'name="answer" value="formal"' in page and f"{url}application/" not in page
    for answer in ("formal", "probationary"):
        assert client.post(f"{url}answers/", {"key": "standing", "answer": answer}).url == url
        page = words(client, url)
        assert f'value="{answer}" aria-pressed="true"' in page and f"{url}application/" in page
    assert ImportRun.objects.get().answers == {"standing": "probationary"}


def test_a_whole_import_is_undone_on_its_page(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1))).url
    apply_in_transaction(run=ImportRun.objects.get(), where=WholeTree(), by=SEED, fictional=True)
    assert f"{url}undoing/" in words(client, url)
    assert client.post(f"{url}undoing/").url == url
    page = words(client, url)
    assert "数据已恢复原状" in page and f"{url}undoing/" not in page
    assert not Person.objects.filter(born_on=BORN).exists()


def test_an_import_that_wrote_nothing_says_why_and_speaks_of_no_accounts(cast, enter):
    client = enter(cast.district_officer)
    file = sheet([["姓名", "党组织名称", "职务"], ["无此人", "汇金社区第一支部", "副书记"]])
    url = send(client, file, "district").url
    apply_in_transaction(run=ImportRun.objects.get(), where=WholeTree(), by=SEED, fictional=True)
    page = words(client, url)
    assert "未导入任何内容" in page and "无此人" in page and "未写入" in page
    assert "已全部导入" not in page and "首次登录" not in page


def test_choices_in_chips_are_sent_without_scripts_and_a_bad_one_is_a_sentence(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1), member(2, phone="1"))).url
    page = words(client, url)
    assert '<option value="row:党员名册!3=left-out">' in page
    assert '<input type="hidden" name="correction" value="row:党员名册!3=left-out">' in page
    sent = {"correction": ["", "row:党员名册!3=left-out"], "next": "//elsewhere.example/"}
    assert client.post(f"{url}answers/", sent).url == url
    page = client.post(f"{url}answers/", {"correction": "row:99=total"}, follow=True).content.decode()
    assert "row:99" in page and 'value="row:党员名册!3="' in page and f"{url}application/" in page


def test_the_faults_of_every_file_are_shown_although_the_first_has_hundreds(cast, enter):
    many = workbook(*(member(serial, phone="1") for serial in range(120)))
    one = workbook(*(member(serial) for serial in range(200, 320)), member(400, joined_on="昨天"))
    files = [SimpleUploadedFile(name, file.getvalue()) for name, file in (("甲.xlsx", many), ("乙.xlsx", one))]
    page = enter(cast.street_officer).post("/settings/?view=imports", {"kind": "district", "file": files}, follow=True)
    faults = page.content.decode().partition('id="faults"')[2].partition("</table>")[0]
    assert "昨天" in faults and "2–121" in faults


def test_a_window_that_shows_an_earlier_reading_does_not_save(cast, enter):
    client = enter(cast.street_officer)
    url = send(client, workbook(member(1), member(2))).url
    seen = words(client, url).partition('name="seen" value="')[2].partition('"')[0]
    client.post(f"{url}answers/", {"correction": "row:3=left-out"})
    page = client.post(f"{url}application/", {"seen": seen}, follow=True).content.decode()
    assert seen and "其他窗口" in page and ImportRun.objects.get().state == ImportState.PREVIEWED


def test_only_the_uploader_sees_the_cells_and_nobody_here_sees_a_private_kind(cast, enter, monkeypatch):
    url = send(enter(cast.street_officer), workbook(member(1))).url
    district = enter(cast.district_officer)
    assert "赵小乙" not in words(district, url)
    monkeypatch.setitem(IMPORT_KINDS, "people", replace(IMPORT_KINDS["people"], private=True))
    assert district.get(url).status_code == 404 and url not in words(district, "/settings/?view=imports")
