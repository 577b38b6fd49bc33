"""Makes the district that is kept in this folder; runs with the code of commit 904d05f, from its checkout.

The demo's own five months in a small part of its tree, then what the demo leaves out, each through the act of a page.
"""

import json
import lzma
import os
import re
import subprocess
import sys
import tarfile
import time
from collections.abc import Collection, Iterator
from datetime import date, datetime, timedelta
from html import unescape
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from random import Random
from threading import Thread
from typing import Any

HERE = Path(__file__).parent
os.environ.update(TAIZHANG_TODAY="2018-05-31", TAIZHANG_DEMO="0", TAIZHANG_WEBHOOK_PRIVATE="1")
os.environ["TAIZHANG_HOSTS"] = "testserver"
sys.path[:0] = [str(Path.cwd()), str(HERE.parent)]

from taizhang.config import cli
from taizhang.config.data_folder import find_data_folder
from taizhang.config.postgres_server import OWNER_ROLE, PostgresServer, ensure_running, find_binaries
from taizhang.config.processes import run_taizhang

ensure_running(find_data_folder())
run_taizhang("migrate", "--quiet")
run_taizhang("static")
cli.prepare()

import reading
from allauth.mfa.totp.internal.auth import format_hotp_value, hotp_value, yield_hotp_counters_from_time
from django.test import Client
from django.urls import Resolver404, resolve
from openpyxl import Workbook
from seeds import bodies, demo, plan, reports, supervision
from seeds.officers import PASSWORD
from seeds.plan import ZONE

from taizhang.core.actor import Actor
from taizhang.domain.access.actions.keys import KeyEntry, create_key
from taizhang.domain.access.models import Account, Grant
from taizhang.domain.access.roles import Permission, Role
from taizhang.domain.assessments.actions.assessments import lock_results
from taizhang.domain.assessments.actions.overrides import OverrideEntry, propose_override, reject_override
from taizhang.domain.assessments.actions.schemes import create_draft
from taizhang.domain.assessments.actions.uses import UseEntry, record_use
from taizhang.domain.assessments.models import Assessment, Deviation, Purpose, Result, SchemeVersion
from taizhang.domain.burden.actions import set_cap
from taizhang.domain.cases.actions.cases import CaseEntry, file_case
from taizhang.domain.cases.models import CaseKind
from taizhang.domain.duties.actions.waivers import waive_duty
from taizhang.domain.duties.actions.workdays import set_workdays
from taizhang.domain.duties.models import Duty
from taizhang.domain.inspections.draws.actions import exclude_from_draws
from taizhang.domain.inspections.models import DrawResult, Picture
from taizhang.domain.inspections.models import Round as VisitRound
from taizhang.domain.notices.actions.contacts import Reach, add_connector, disable_connector, set_contact
from taizhang.domain.notices.actions.digests import make_digests
from taizhang.domain.notices.deliveries import deliver
from taizhang.domain.notices.models.delivery import Door
from taizhang.domain.orgs.actions.people import update_person
from taizhang.domain.orgs.calendar import DayEntry
from taizhang.domain.orgs.imports import runs
from taizhang.domain.orgs.imports.cells import WholeTree
from taizhang.domain.orgs.imports.runs import apply_import
from taizhang.domain.orgs.kinds import Level
from taizhang.domain.orgs.models import Membership, Placement
from taizhang.domain.points.actions.entries import reverse_entry
from taizhang.domain.points.models import PointEntry
from taizhang.domain.policies.actions import LegalBasisEntry, turn_on
from taizhang.domain.policies.switches import Switch
from taizhang.domain.preferences.actions import choose_language, dismiss_tour, save_filter
from taizhang.domain.records.actions import paper
from taizhang.domain.records.actions.drafts import check_in, save_draft
from taizhang.domain.records.models import Evidence
from taizhang.domain.records.paper.blanks import build_single_blank
from taizhang.domain.reports.actions.returns import save_annual_return
from taizhang.domain.reports.models import ReportFile
from taizhang.domain.reports.statistics.returns import ReturnLine, ReturnSheet
from taizhang.kernel.identity import IdNumber, Sex
from taizhang.kernel.ids import uuid7
from taizhang.web.notices.digests import DIGEST_SOURCES
from tests.support.site_routes import addresses
from tests.domain.records.paper.filling import Hand, book_of, sent

STREETS = ("410103001", "410103003", "410103004", "410103005")
UNITS = (
    *("区委办公室", "区委组织部", "区委宣传部", "区委统战部", "区委党校", "区档案局", "区总工会", "区教育体育局"),
    *("区民政局", "区图书馆", "区招商局", "区商务局"),
)
LARGEST = 18  # members of a branch
AT = datetime(2018, 5, 30, 15, tzinfo=ZONE)
PORT = 8119  # on loopback: takes the one message that leaves the house
WHOLE = bodies.district


def small(random: Random) -> bodies.Body:
    """The demo's district with four of its streets and twelve of its units, few branches in each."""
    root = WHOLE(random)
    root.children = [each for each in root.children if each.code in STREETS or each.short in UNITS]
    for place, above in enumerate(root.children):
        communities = [each for each in above.children if each.kind == "community"][: 1 if place else 9]
        branches = [each for each in above.children if each.kind != "community"]
        above.children = [*communities, *branches[: 3 if above.kind == "street" else 2]]
        for community in communities:
            community.children = community.children[:2]
    for each in root.all():
        each.size = min(each.size, LARGEST)
    return root


def five_months() -> None:
    """The demo in that tree, with a part of its reports."""
    demo.district = small
    plan.GATHERINGS = 350
    supervision.HOSTS = ("区委办公室", "区委组织部", "区总工会", "区商务局")
    supervision.UNITS = [each for each in supervision.UNITS if each in UNITS]
    reports.WEEKLY = ()
    reports.POLICIES = reports.POLICIES[:1]
    reports.TODAY = date(2018, 4, 12)
    demo.load(lambda share, what: print(f"{share:4.0%} {what}", flush=True))


def of(role: Role, place: int = 0, code: str = "") -> Grant:
    """Who holds a role, the one offered at the demo's sign-in first."""
    rows = Grant.objects.filter(role=role, person__account__isnull=False).select_related("person__account")
    rows = rows.filter(organization__code=code) if code else rows
    found: Grant = rows.order_by("-person__account__demo", "id")[place]
    return found


def by(grant: Grant, at: datetime = AT) -> Actor:
    """That person, acting."""
    return Actor(grant.person.name, at, grant.person_id)


def signed_in(account: Account) -> Client:
    """A browser in which somebody signed in with the password."""
    client = Client()
    answer = client.post("/accounts/login/", {"login": account.username, "password": PASSWORD})
    assert answer.status_code == 302, answer
    return client


def accounts() -> None:
    """A second factor, a key with a call made by it, a saved filter, a tour put away, a language."""
    secretary = of(Role.SECRETARY)
    administrator = of(Role.SYSTEM_ADMIN)
    client = signed_in(administrator.person.account)
    client.post("/accounts/reauthenticate/", {"password": PASSWORD})
    client.get("/accounts/2fa/totp/activate/")
    secret = client.session["mfa.totp.secret"]
    code = format_hotp_value(hotp_value(secret, next(iter(yield_hotp_counters_from_time()))))
    assert client.post("/accounts/2fa/totp/activate/", {"code": code}).status_code == 302
    signed_in(secretary.person.account)
    account = secretary.person.account
    until = AT.date() + timedelta(days=300)
    opens = (Permission.DUTIES_VIEW, Permission.RECORDS_VIEW, Permission.RECORDS_WRITE)
    entry = KeyEntry(name="汇总程序", permissions=opens, organization=None, expires_on=until)
    made = create_key(account=account, entry=entry, by=by(secretary))
    gathering = {"id": str(uuid7()), "organization": secretary.organization.code, "institutions": ["L05"]}
    gathering |= {"title": "学习党章", "held_on": "2018-05-28", "starts_at": "15:00", "place": "社区会议室"}
    program = Client(headers={"Authorization": f"Bearer {made.secret}"})
    answer = program.post("/api/v1/activities", gathering, content_type="application/json")
    assert answer.status_code == 201, answer.content
    save_filter(id=uuid7(), account=account, address="/duties/", name="逾期", query="state=overdue", by=by(secretary))
    dismiss_tour(account=account, post="secretary")
    choose_language(account=account, code="zh-hant")


def own_data() -> None:
    """An address that a branch entered for its secretary, and another that he asks to be put right."""
    secretary = of(Role.SECRETARY)
    update_person(person=secretary.person, changes={"address": "淮河路街道1号院"}, because="本人提供", by=by(secretary))
    wrong = CaseEntry(CaseKind.CORRECTION, "更正：家庭住址", "门牌已换", item="address", value="淮河路街道2号院")
    file_case(entry=wrong, by=by(secretary))


def records() -> None:
    """A draft with somebody who checked in, sheets on their way from paper, a duty waived, points taken back."""
    secretary = of(Role.SECRETARY)
    office = of(Role.OFFICE)
    here = secretary.organization
    document = {"number": "二七办〔2018〕30号", "title": "关于试行自助签到的通知", "issuer": "区委办公室"}
    entry = LegalBasisEntry(**document, starts_on=AT.date(), ends_on=date(2018, 8, 31), because="上级部署的试点")
    turn_on(switch=Switch.CHECK_IN, basis=entry, by=by(of(Role.DISTRICT_OFFICE)))
    body = {"title": ["六月主题党日"], "institutions": ["L05"], "held_on": ["2018-05-31"]}
    draft = save_draft(id=uuid7(), organization=here, person=secretary.person, body=body, at=AT)
    member = Membership.objects.on(AT.date()).filter(organization=here).exclude(person=secretary.person_id)[0]
    check_in(draft=draft, person=member.person, on=AT.date())
    place = Placement.objects.on(AT.date()).get(organization=here)
    book = book_of(build_single_blank(place, ["L02"], date(2018, 5, 29)))
    Hand(book.worksheets[-1]).put("议题1", "研究六月工作")
    paper.upload_sheets(uploads=[sent(book, "五月支委会.xlsx")], where=WholeTree(), by=by(secretary))
    below = {"organization__placements__path__contains": f"/{office.organization.label}/"}
    waive_duty(
        duty=Duty.objects.unfinished(AT.date()).filter(**below).order_by("pk")[0],
        because="支部正在筹备换届",
        by=by(office),
    )
    entry = PointEntry.objects.of_organizations().filter(kind="award", **below).order_by("pk")[0]
    reverse_entry(entry=entry, because="重复登记", by=by(office))


def offices() -> None:
    """A cap, a changed holiday, a return of last year, an organisation left out of a draw, a scheme being drafted."""
    district = of(Role.DISTRICT_OFFICE)
    officer = by(district)
    set_cap(level=Level.BRANCH, minutes=25, document="二七办〔2018〕3号", starts_on=AT.date(), by=officer)
    days = [DayEntry(date(2018, 6, 15), False, "防汛演练")]
    set_workdays(entries=days, because="全区停课一天", source="二七政办〔2018〕21号", by=officer)
    street = of(Role.OFFICE).organization
    save_annual_return(
        office=street,
        sheet=ReturnSheet(street.code, 2017, [ReturnLine(street.code, "街道", {})]),
        from_sheet=True,
        by=officer,
    )
    drawn = VisitRound.objects.get(title="三季度随机抽查")
    left_out = of(Role.SECRETARY, 5).organization
    exclude_from_draws(round=drawn, organization=left_out, because="支部驻地正在搬迁", by=officer)
    scheme = SchemeVersion.objects.get(period_kind="quarter")
    create_draft(content=scheme.content, base=scheme, person=district.person, at=AT)


def judged() -> None:
    """The quarter locked, one of its results used for an award, and its lock asked to be taken off."""
    officer = by(of(Role.DISTRICT_OFFICE))
    assessment = Assessment.objects.get()
    best = Result.objects.filter(assessment=assessment, revision=assessment.revision).order_by("-units", "pk")[0]
    record_use(entry=UseEntry(best, Purpose.AWARD, "先进基层党组织", AT.date()), by=officer)
    assessment = lock_results(assessment=assessment, by=officer)
    asked = propose_override(
        assessment=assessment, entry=OverrideEntry(Deviation.UNLOCK, "上级通报了新的事实"), by=officer
    )
    reject_override(override=asked, by=officer)


def imports() -> None:
    """A list of communities that was imported, and a roster that waits for its preview to be confirmed."""
    folder = find_data_folder()
    office = by(of(Role.DISTRICT_OFFICE))
    street = STREETS[0]
    branch = of(Role.SECRETARY).organization.code
    communities = folder / "新设社区.csv"
    roster = folder / "名册.xlsx"
    communities.write_text(f"code,name,parent_code,level\n410103001099,新苑社区居委会,{street},village\n", "utf-8")
    book = Workbook()
    number = IdNumber.fictional(date(1988, 3, 5), 400, Sex.MALE).number
    for row in (["姓名", "公民身份号码", "人员类别", "党支部代码"], ["何新", number, "正式党员", branch]):
        book.active.append(row)
    book.save(roster)
    for kind, path in (("divisions", communities), ("people", roster)):
        with path.open("rb") as file:
            seen = runs.preview(kind=kind, file=file, name=path.name, where=WholeTree(), by=office, fictional=True)
        assert not seen.run.refused, seen.run.refused
        if kind == "divisions":
            apply_import(run=seen.run, where=WholeTree(), by=office, fictional=True, reading=seen.reading)
        path.unlink()


class Receiver(BaseHTTPRequestHandler):
    """Takes a message and says thank you."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_words: Any) -> None:
        """Nothing."""


def messages() -> None:
    """A channel, an address at it, the digests of a week and one message that left; then the channel is off."""
    administrator = by(of(Role.SYSTEM_ADMIN))
    secretary = of(Role.SECRETARY)
    url = f"http://127.0.0.1:{PORT}/messages"
    channel, _secret = add_connector(id=uuid7(), door=Door.WEBHOOK, name="政务微信", url=url, by=administrator)
    reach = {channel.pk: Reach("zhou@example.org")}
    set_contact(person=secretary.person, weekday=AT.isoweekday(), addresses=reach, by=by(secretary))
    make_digests(now=AT, sources=DIGEST_SOURCES, by=administrator)
    server = HTTPServer(("127.0.0.1", PORT), Receiver)
    Thread(target=server.serve_forever, daemon=True).start()
    assert deliver(now=AT + timedelta(minutes=1)).sent == 1
    server.shutdown()
    disable_connector(connector=channel, by=administrator)


NEVER = {"account_emailaddress", "account_emailconfirmation", "auth_group", "auth_group_permissions"}
LINK = re.compile(r'href="(/[^"#]*)"')


def keep() -> None:
    """The database while the program works by the clock, as a backup finds it; the files, the keys."""
    worker = subprocess.Popen([sys.executable, "-m", "taizhang.config.cli", "work"])
    while empty := {name for name, count in reading.rows().items() if not count} - NEVER:
        print("still empty:", *sorted(empty), flush=True)
        time.sleep(2)
    dump = [find_binaries() / "pg_dump", "--no-comments", PostgresServer(find_data_folder()).dsn(OWNER_ROLE)]
    text = subprocess.run(dump, check=True, capture_output=True).stdout
    known = reading.rows()
    worker.terminate()
    worker.wait()
    # The one line that an older server does not know.
    lines = (line for line in text.splitlines(True) if not line.startswith(b"SET transaction_timeout"))
    (HERE / "district.sql.xz").write_bytes(lzma.compress(b"".join(lines), preset=9 | lzma.PRESET_EXTREME))
    for name in ("files", "keys"):
        with tarfile.open(HERE / f"{name}.tar.xz", "w:xz", preset=9) as archive:
            archive.add(find_data_folder() / name, name)
    told = {"rows": known, **reading.said(date(2018, 5, 31)), "pages": list(pages())}
    (HERE / "expected.json").write_text(json.dumps(told, ensure_ascii=False, indent=1) + "\n", "utf-8")


def pages() -> Iterator[list[str]]:
    """One page of each kind with somebody who may open it, reached by links or a list; then every file that is kept."""
    lists = [f"/{each.pattern}" for each in addresses() if each.fixed and (not each.gate or "GET" in each.gate.methods)]
    offered = Account.objects.filter(demo=True)
    people = [of(role).person.account for role in Role] + [offered.get(person__grants__isnull=True)]
    found: dict[str, list[str]] = {}
    for username in (each.username for each in people):
        for name, address in walk(username, ["/", *lists], found):
            found[name] = [username, address, ""]
    yield from found.values()
    officer = of(Role.DISTRICT_OFFICE).person.account.username
    for address, status, digest, _text in reading.opened([[officer, address] for address in kept_files()]):
        if status == 200:  # the proof of a draw stays secret until its visits were made
            yield [officer, address, digest]


def walk(username: str, waiting: list[str], found: Collection[str]) -> Iterator[tuple[str, str]]:
    """Opens one page of each kind that is not found yet, beginning with these, and goes on where links lead."""
    lists = set(waiting)
    asked = set()
    there = set()
    while waiting:
        address = waiting.pop(0)
        name = route(address)
        if not name or name in there or address in asked or (name in found and address not in lists):
            continue
        asked.add(address)
        [(_address, status, _digest, text)] = reading.opened([[username, address]])
        if status == 200:
            there.add(name)
            waiting += [unescape(each) for each in LINK.findall(text)]
            if name not in found:
                yield name, address


def kept_files() -> Iterator[str]:
    """Evidence of records, pictures of visits, reports as they were signed, draws as they were proved."""
    for file in Evidence.objects.filter(activity__isnull=False):
        yield f"/records/{file.activity_id}/evidence/{file.pk}/"
    for picture in Picture.objects.all():
        yield f"/visits/{picture.visit_id}/pictures/{picture.pk}/"
    for file in ReportFile.objects.all():
        yield f"/reports/{file.report_id}/file.{file.ending}"
    for result in DrawResult.objects.all():
        yield f"/draws/{result.draw_id}/proof/"


def route(address: str) -> str:
    """The name of a page; none for what is no page, or no page of a district that stands."""
    path = address.partition("?")[0]
    try:
        name = resolve(path).view_name
    except Resolver404:
        return ""
    return "" if path.startswith(("/accounts/", "/static/", "/gallery/")) else name


if __name__ == "__main__":
    five_months()
    for step in (accounts, records, offices, judged, messages, imports, own_data, keep):
        print(step.__name__, flush=True)
        step()
