from ninja import Schema
from taizhang.modules.honours.actions import give
from taizhang.modules.honours.models import Honour
from taizhang.modules.honours.views import HonourFilter
from taizhang.web.api.answers import Made, Page, parted
from taizhang.web.api.bodies import Sent
from taizhang.web.api.calls import get, post
from taizhang.web.api.once import once
from taizhang.web.api.parameters import asked
from taizhang.web.kit.page import PageRequest, find_organization, within

from taizhang.domain.access.roles import Permission
from taizhang.domain.orgs.secrets import reveal


class HonourLine(Schema):
    title: str
    phone: str


class HonourSent(Sent):
    organization: str
    title: str
    phone: str


def line(honour):
    return HonourLine(title=honour.title, phone=reveal(honour.phone))


@get("honours", "honours", Permission.RECORDS_VIEW, Page[HonourLine], asks=HonourFilter)
def honours(request: PageRequest) -> Page[HonourLine]:
    """The honours within reach."""
    rows = asked(request, HonourFilter).apply(within(request, Honour.objects.all()))
    return parted(request, rows, ("title", "id"), lambda found: map(line, found))


@post("honours", "honour_giving", Permission.RECORDS_WRITE, HonourLine)
def giving(request: PageRequest, body: HonourSent) -> HonourLine | Made:
    """Give an honour."""
    organization = find_organization(request, body.organization).organization
    with once(request, body) as before:
        if before:
            return line(Honour.objects.get(pk=body.id))
        said = {"id": body.id, "title": body.title, "phone": body.phone}
        return Made(line(give(**said, organization=organization, on=request.today, by=request.by)))
