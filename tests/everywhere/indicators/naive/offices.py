"""Count the organisations with an office, and those with a full-time deputy secretary."""

from taizhang.domain.orgs.models import Office, Post


def count(case):
    places = [place for key in list(case.placements) if (place := case.locate(key, case.day))]
    offices = {row.organization_id for row in Office.objects.all() if row.holds(case.day)}
    deputies = {row.organization_id for row in Post.objects.filter(kind="fulltime_deputy") if row.holds(case.day)}
    units = {place.organization_id for place in places if place.kind in ("street", "unit")}
    communities = {place.organization_id for place in places if place.kind == "community"}
    return {
        "offices.established": len(units & offices),
        "offices.missing": len(units - offices),
        "offices.deputies": len(communities & deputies),
    }
