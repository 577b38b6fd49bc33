from dataclasses import dataclass

from django import forms
from taizhang.domain.audit.kept import kept
from taizhang.modules.honours.actions import give
from taizhang.modules.honours.models import Honour
from taizhang.web.kit.answers import see_other
from taizhang.web.kit.context import show
from taizhang.web.kit.filter import Filter, condition
from taizhang.web.kit.flash import say
from taizhang.web.kit.forms import refuse
from taizhang.web.kit.listing import Listing, answer
from taizhang.web.kit.page import find_organization, page, within
from taizhang.web.kit.summary import Bar, Summary
from taizhang.web.kit.table import FILE, Column, Table

from taizhang.domain.access.roles import Permission
from taizhang.kernel.errors import Refused
from taizhang.kernel.ids import uuid7


@dataclass(frozen=True)
class HonourFilter(Filter):
    q: str = condition("Title", "title__contains", default="", type="search")


class HonourForm(forms.Form):
    title = forms.CharField()


def summary(rows):
    return Summary("Honours given", [Bar("Counted", rows().count())])


@kept
def given_in(year):
    return Honour.objects.filter(given_on__year=year).count()


COLUMNS = (Column("title", "Title", by=("title",)), Column("given_on", "Given on", shown=FILE))
HONOURS = Listing("Honours", Table(COLUMNS, order=("title", "id")), "honours/list.html", summary=summary)


@page(Permission.RECORDS_VIEW)
def honours(request):
    asked = HonourFilter.from_query(request.GET)
    context = {"in_year": given_in(request.on.year)}
    return answer(request, HONOURS, asked, lambda: within(request, Honour.objects.all()), context=context)


@page(Permission.RECORDS_WRITE, methods=("GET", "POST"))
def new(request, code):
    place = find_organization(request, code)
    form = HonourForm(request.POST or None)
    if form.is_valid():
        try:
            give(id=uuid7(), organization=place.organization, on=request.today, by=request.by, **form.cleaned_data)
        except Refused as refusal:
            refuse(form, refusal)
        else:
            say(request, "The honour is given.")
            return see_other("/honours/")
    return show(request, "honours/new.html", {"form": form, "lang": request.lang})
