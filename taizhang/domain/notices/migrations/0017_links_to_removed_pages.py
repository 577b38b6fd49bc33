"""Point the links of notices and circulars, and the saved filters, from removed pages to those that replaced them."""

import re

from django.db import migrations

LONGEST_LINK = 300
LONGEST_NAME = 55  # This leaves room in the column for a number after the name.
KEY = "([0-9a-f-]{36})"
ARRIVALS = "/registers/steps/arrivals/"
LINK = re.compile(r"(?P<path>[^?#]*)\??(?P<query>[^#]*)(?P<anchor>.*)", re.DOTALL)
ADDRESSES = {
    "/birthdays/": "/people/birthdays/",
    "/burden/": "/filling/?view=burden",
    "/burden/caps/": "/settings/?view=policies",
    "/burden/issuers/": "/filling/?view=issuers",
    "/circulars/": "/assignments/?view=circulars",
    "/consultations/": "/cases/consultations/",
    "/consultations/meetings/": "/cases/",
    "/consultations/panel/": "/cases/experts/",
    "/duties/": "/ledger/?view=duties",
    "/exams/": "/learning/exams/",
    "/figures/": "/overview/?view=figures",
    "/forms/": "/filling/",
    "/forms/filling/": "/filling/",
    "/forms/new/": "/filling/",
    "/imports/": "/settings/?view=imports",
    "/ledger/table/": "/ledger/?view=grid",
    "/ledger/workbook/": "/ledger/?format=xlsx",
    "/notices/": "/inbox/?view=messages",
    "/packs/": "/settings/?view=packs",
    "/policies/": "/settings/?view=policies",
    "/records/": "/ledger/?view=records",
    "/registers/steps/": "/inbox/",
    ARRIVALS: "/inbox/",
    "/reports/templates/activity-day-sheet/": "/reports/templates/minutes/",
    "/reports/templates/activity-day-sheet/words.docx": "/reports/templates/minutes/words.docx",
    "/reviews/": "/inbox/",
    "/samples/": "/visits/",
    "/schemes/": "/settings/?view=schemes",
    "/scores/assessments/": "/scores/?view=assessments",
    "/scores/assessments/new/": "/scores/?view=closing",
    "/scores/below/": "/scores/?view=below",
    "/scores/marks/": "/scores/?view=marks",
    "/scores/objections/": "/scores/?view=objections",
    "/scores/results/": "/scores/?view=results",
    "/staffing/": "/settings/?view=staffing",
    "/summary/": "/indicators/?table=summary&layout=lines",
    "/supervision/": "/visits/supervision/",
    "/supervision/groups/": "/visits/supervision/groups/",
    "/supervision/versions/": "/visits/supervision/versions/",
    "/surveys/": "/review-meetings/?view=surveys",
    "/year-end/": "/settings/?view=year-end",
}
PATTERNS = {
    r"/burden/([^/]+)/": r"/filling/burden/\1/",
    rf"/forms/{KEY}/(?:design|preview)/": r"/forms/\1/",
    rf"/records/{KEY}/print/": r"/records/\1/",
    rf"/records/{KEY}/printouts/activity-day-sheet\.([-\w]+)": r"/records/\1/printouts/minutes.\2",
}


def find_address(path):
    """Return the address of the page that replaced `path`, or `path` itself if its page still exists."""
    if path in ADDRESSES:
        return ADDRESSES[path]
    for pattern, address in PATTERNS.items():
        if match := re.fullmatch(pattern, path):
            return match.expand(address)
    return path


def move(path, query):
    """Return the address and the query string that now show what `path` showed with `query`.

    The conditions are not decoded, so that they keep their spelling and their length.
    """
    conditions = query.split("&") if query else []
    address = find_address(path)
    if path == "/reviews/" and conditions:
        kinds = [condition for condition in conditions if condition.startswith("kind=")]
        if not kinds or kinds[-1] in ("kind=", "kind=records"):
            address = "/inbox/records/"
            conditions = [condition for condition in conditions if condition not in kinds]
    if path == "/packs/":
        conditions = [re.sub("^view=", "part=", condition) for condition in conditions]
    if address == "/inbox/":
        conditions = ["kind=batches" if condition == "kind=quarters" else condition for condition in conditions]
    return address, "&".join(conditions)


def rewrite_link(link):
    """Return `link` with its present address. Conditions for which the column has no room are left out."""
    parts = LINK.fullmatch(link)
    address, query = move(parts["path"], parts["query"])
    if (address, query) == (parts["path"], parts["query"]):
        return link
    separator = "&" if "?" in address else "?"
    rewritten = address + (separator + query if query else "") + parts["anchor"]
    return rewritten if len(rewritten) <= LONGEST_LINK else address[:LONGEST_LINK]


def move_arrivals(apps, schema_editor):
    """Point each notice of an arriving member to the waiting entries of the register of its step."""
    notices = apps.get_model("notices", "Notice").objects.filter(link=ARRIVALS)
    steps = apps.get_model("registers", "StepTaken").objects.filter(pk__in=notices.values("about_id"))
    for code in set(steps.values_list("entry__register__code", flat=True)):
        of_register = steps.filter(entry__register__code=code)
        notices.filter(about_id__in=of_register.values("pk")).update(link=f"/registers/{code}/?turn=mine")


def move_links(apps, schema_editor):
    for model in ("Notice", "Circular"):
        rows = apps.get_model("notices", model).objects
        for link in rows.order_by().values_list("link", flat=True).distinct():
            rewritten = rewrite_link(link)
            if rewritten != link:
                rows.filter(link=link).update(link=rewritten)


def move_filters(apps, schema_editor):
    """Move the saved filters. Those that are already at the new address keep their names, and their default wins."""
    filters = apps.get_model("preferences", "SavedFilter").objects
    for saved in filters.order_by("pk"):
        address, query = move(saved.address, saved.query)
        if saved.address == "/reviews/" and not saved.query:
            address = "/inbox/records/"  # A filter without conditions shows all rows of the list.
        if (address, query) == (saved.address, saved.query):
            continue
        others = filters.filter(account=saved.account_id, address=address, removed_at=None).exclude(pk=saved.pk)
        name = saved.name
        number = 1
        while others.filter(name=name).exists():
            number += 1
            name = f"{saved.name[:LONGEST_NAME]} {number}"
        is_default = saved.is_default and not others.filter(is_default=True).exists()
        filters.filter(pk=saved.pk).update(address=address, query=query, name=name, is_default=is_default)


class Migration(migrations.Migration):
    dependencies = [
        ("burden", "0003_filters_of_the_one_list"),
        ("notices", "0016_kinds_without_migrations"),
        ("preferences", "0004_filters_without_personal_numbers"),
        ("registers", "0017_reasons_of_corrections"),
    ]

    operations = [
        migrations.RunPython(move_arrivals, migrations.RunPython.noop),
        migrations.RunPython(move_links, migrations.RunPython.noop),
        migrations.RunPython(move_filters, migrations.RunPython.noop),
    ]
