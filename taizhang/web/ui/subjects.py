"""The menus as data: the pages of the site, and the subjects under which a branch, an office and a member see them."""

from dataclasses import replace

from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from taizhang.domain.access.roles import Permission
from taizhang.web.ui.menu_item import Item, Offer, Subject

TODAY = Subject(
    _("Today"),
    "home",
    (Item(_("Today"), "/"),),
    linked=(Item(_("Waiting for me"), "/inbox/"), Item(_("Notices"), "/notices/")),
    phone=True,
)
ME = Subject.of(Item(_("Me"), "/me/", "person"), phone=True, desk=False)
HELP = Item(_("Help"), "/help/")

LEDGER = Item(_("Ledger"), "/ledger/", permission=Permission.RECORDS_VIEW, tab=_("Gatherings"))
STATISTICS = Item(_("Statistics"), "/indicators/", permission=Permission.ORGS_VIEW)
FIGURES = Item(
    _("Figures at a glance"), "/figures/", permission=Permission.RECORDS_VIEW, tab=pgettext_lazy("tab", "Charts")
)
WALL = Item(_("Wall screen"), "/wall/", permission=Permission.DUTIES_VIEW)
BEHIND_THE_LEDGER = (
    Item(_("Progress table"), "/ledger/table/", permission=Permission.RECORDS_VIEW),
    Item(_("Duties"), "/duties/", permission=Permission.DUTIES_VIEW),
    Item(_("Records"), "/records/", permission=Permission.RECORDS_VIEW),
    Item(_("Paper sheets"), "/paper/", permission=Permission.PAPER_ENTER),
)
REPORTS = Item(
    pgettext_lazy("office", "Reports"),
    "/reports/",
    permission=Permission.REPORTS_VIEW,
    offers=(Offer("reports"), Offer(permission=Permission.REPORTS_WRITE, url="/reports/new/")),
)
CIRCULARS = Item(
    _("Circulars"),
    "/circulars/",
    permission=Permission.NOTICES_SEND,
    offers=(Offer("circulars"), Offer(url="/circulars/new/")),
)
YEAR_END = Item(_("Year end"), "/year-end/", permission=Permission.REPORTS_WRITE, months=(12, 1, 2, 3))

ORGANIZATIONS = Item(_("Organisations"), "/organizations/", permission=Permission.ORGS_VIEW)
ELECTIONS = Item(_("Elections"), "/elections/", permission=Permission.RECORDS_VIEW)
IMPORTS = Item(_("Imports"), "/imports/", permission=Permission.IMPORTS_RUN)
MEMBERS = Subject(
    pgettext_lazy("menu entry", "Members"),
    "people",
    (
        Item(_("People"), "/people/", permission=Permission.PEOPLE_VIEW, tab=pgettext_lazy("tab", "List")),
        Item(_("Hours and courses"), "/learning/", permission=Permission.PEOPLE_VIEW),
        Item(
            _("Exams"),
            "/exams/",
            permission=Permission.EXAMS_VIEW,
            offers=(Offer(permission=Permission.EXAMS_SET), Offer("exams")),
        ),
        Item(
            _("Political birthdays"),
            "/birthdays/",
            permission=Permission.PEOPLE_VIEW,
            offers=(Offer("birthdays"), Offer(url="/birthdays/?month=year")),
        ),
        Item(
            _("Appraisal and talks"),
            "/appraisals/",
            permission=Permission.RECORDS_VIEW,
            offers=(Offer("appraisals"), Offer(url="/appraisals/talks/")),
        ),
    ),
    offers=(Offer(permission=Permission.PEOPLE_EDIT), Offer("members")),
)
DUES = Subject(_("Dues"), "report", (Item(_("Party dues"), "/dues/", permission=Permission.DUES_VIEW),))
CALENDAR = Subject.of(Item(_("Calendar"), "/calendar/", "calendar", Permission.DUTIES_VIEW))

VISITS = Item(
    _("Visits"),
    "/visits/",
    permission=Permission.VISITS_VIEW,
    offers=(Offer(permission=Permission.VISITS_PLAN), Offer("visits")),
)
FINDINGS = Item(
    _("Findings"),
    "/findings/",
    permission=Permission.FINDINGS_VIEW,
    offers=(
        Offer("findings"),
        Offer(permission=Permission.FINDINGS_RAISE, url="/findings/new/"),
        Offer(permission=Permission.FINDINGS_RECTIFY, url="/findings/self-check/"),
    ),
)
CASES = Item(_("Cases"), "/cases/", permission=Permission.CASES_ANSWER)
OTHER_FIELDWORK = (
    Item(
        _("Supervision assignments"),
        "/supervision/",
        permission=Permission.VISITS_VIEW,
        offers=(Offer(permission=Permission.SUPERVISION_SET), Offer("supervision")),
    ),
    Item(
        _("Expert consultations"),
        "/consultations/",
        permission=Permission.EXPERTS_VIEW,
        offers=(
            Offer(permission=Permission.EXPERTS_LEAD),
            Offer("consultations"),
            Offer(permission=Permission.VISITS_PLAN, url="/consultations/new/"),
        ),
    ),
    Item(
        _("Peer reading between branches"),
        "/samples/",
        permission=Permission.SAMPLES_VIEW,
        offers=(Offer(permission=Permission.SAMPLES_DRAW), Offer("peer readings")),
    ),
)

SCORES = Subject(
    pgettext_lazy("menu entry", "Scores"),
    "score",
    (
        Item(
            _("Scores"),
            "/scores/",
            permission=Permission.SCORES_VIEW,
            tab=_("Our score"),
            offers=(Offer("score"), Offer(url="/scores/below/")),
        ),
        Item(
            pgettext_lazy("tab", "Scores below"),
            "/scores/below/",
            permission=Permission.SCORES_VIEW,
            offers=(Offer(permission=Permission.SCORES_CLOSE), Offer("below")),
        ),
        Item(
            pgettext_lazy("tab", "Results"),
            "/scores/assessments/",
            permission=Permission.SCORES_VIEW,
            offers=(Offer(permission=Permission.SCORES_MARK), Offer("assessments")),
        ),
        Item(
            _("Points"),
            "/points/",
            permission=Permission.POINTS_VIEW,
            tab=pgettext_lazy("tab", "Points of gatherings"),
            offers=(Offer("points"), Offer("below", url="/points/below/"), Offer()),
        ),
        Item(
            _("Review meetings"),
            "/review-meetings/",
            permission=Permission.SCORES_VIEW,
            tab=pgettext_lazy("tab", "Secretaries' reports"),
            offers=(Offer("review meetings"), Offer(permission=Permission.SCORES_MARK, url="/review-meetings/new/")),
        ),
        Item(
            _("Surveys"),
            "/surveys/",
            permission=Permission.SURVEYS_VIEW,
            offers=(Offer("surveys"), Offer(permission=Permission.SURVEYS_HOLD, url="/surveys/new/")),
        ),
        Item(_("Schemes"), "/schemes/", permission=Permission.SCORES_VIEW, tab=_("How scores are calculated")),
    ),
    linked=(
        Item(_("Objections"), "/scores/objections/", permission=Permission.SCORES_VIEW),
        Item(_("Marks given"), "/scores/marks/", permission=Permission.SCORES_VIEW),
        Item(_("Results and their use"), "/scores/results/", permission=Permission.SCORES_VIEW),
    ),
)
REGISTERS = Subject(
    _("Registers"),
    "project",
    (
        Item(_("Registers"), "/registers/", permission=Permission.REGISTERS_VIEW),
        Item(
            _("Register of forms"),
            "/forms/",
            permission=Permission.FORMS_VIEW,
            tab=pgettext_lazy("tab", "Forms to fill in"),
        ),
        Item(_("Fill a form from above"), "/filling/", permission=Permission.FORMS_VIEW),
    ),
    linked=(Item(_("Committee meetings"), "/committees/", permission=Permission.REGISTERS_VIEW),),
)
RULES = (
    Item(_("Packs"), "/packs/", permission=Permission.PACKS_VIEW),
    Item(_("Burden"), "/burden/", permission=Permission.BURDEN_VIEW, tab=pgettext_lazy("tab", "Time spent on forms")),
    Item(
        _("Policy switches"),
        "/policies/",
        permission=Permission.POLICIES_VIEW,
        tab=pgettext_lazy("tab", "Rankings and check-ins"),
    ),
)

BRANCH_MENU = (
    TODAY,
    Subject(
        _("Ledger"),
        "ledger",
        (LEDGER, STATISTICS, FIGURES, REPORTS, replace(ORGANIZATIONS, offers=(Offer("below"),))),
        linked=(*BEHIND_THE_LEDGER, WALL),
        phone=True,
    ),
    replace(MEMBERS, phone=True),
    DUES,
    CALENDAR,
    Subject(pgettext_lazy("menu entry", "Elections"), "medal", (replace(ELECTIONS, offers=(Offer("election"),)),)),
    Subject(pgettext_lazy("menu entry", "Findings"), "flag", (FINDINGS, VISITS, *OTHER_FIELDWORK)),
    SCORES,
    REGISTERS,
    Subject(_("Help"), "help", (HELP, *RULES)),
    ME,
)
OFFICE_MENU = (
    TODAY,
    Subject.of(Item(_("Reviews"), "/reviews/", "review", Permission.RECORDS_REVIEW), phone=True),
    Subject(_("Ledger"), "ledger", (LEDGER, STATISTICS, FIGURES, WALL), linked=BEHIND_THE_LEDGER, phone=True),
    Subject(pgettext_lazy("menu entry", "Branches"), "org", (ORGANIZATIONS, ELECTIONS, IMPORTS)),
    MEMBERS,
    DUES,
    CALENDAR,
    Subject(pgettext_lazy("menu entry", "Fieldwork"), "inspect", (VISITS, FINDINGS, CASES, *OTHER_FIELDWORK)),
    SCORES,
    REGISTERS,
    Subject(REPORTS.label, "file", (REPORTS, CIRCULARS, YEAR_END), phone=True),
    Subject(_("Packs"), "pack", RULES),
    # Administrators hold no other post, so these never stand beside the entries of one.
    Subject.of(Item(_("Accounts"), "/accounts-admin/", "key", Permission.ACCOUNTS_MANAGE), phone=True),
    Subject.of(Item(_("Channels of messages"), "/connectors/", "mail", Permission.CONNECTORS_SET)),
    Subject.of(Item(_("Grants"), "/grants/", "shield", Permission.GRANTS_MANAGE), phone=True),
    Subject.of(Item(_("Keys"), "/keys/", "key", Permission.GRANTS_MANAGE)),
    Subject.of(Item(_("Audit"), "/audit/", "history", Permission.AUDIT_VIEW), phone=True),
    ME,
)
# For a member without a role, whose first page is their own.
MEMBER_MENU = (
    Subject.of(Item(pgettext_lazy("tab", "Gatherings"), "/me/attendances/", "calendar"), phone=True),
    Subject.of(Item(_("Points"), "/me/points/", "star"), phone=True),
    replace(ME, desk=True),
)
