"""Addresses of people."""

from django.urls import path

from taizhang.web.people import lists
from taizhang.web.people.views import changes, people, revelations

ONE = "people/<uuid:key>/"

urlpatterns = [
    path("people/", lists.people, name="people"),
    path("people/new/", changes.registration, name="person_registration"),
    path("people/disclosure/", revelations.disclosure, name="people_disclosure"),
    path(ONE, people.person, name="person"),
    path(ONE + "amendment/", changes.amendment, name="person_amendment"),
    path(ONE + "transfer/", changes.transfer, name="person_transfer"),
    path(ONE + "confirmation/", changes.confirmation, name="person_confirmation"),
    path(ONE + "departure/", changes.departure, name="person_departure"),
    path(ONE + "joining-day/", changes.joining_day, name="person_joining_day"),
    path(ONE + "exemptions/", changes.exemptions, name="person_exemptions"),
    path(ONE + "exemptions/<uuid:exemption>/lifting/", changes.exemption_lifting, name="person_exemption_lifting"),
    path(ONE + "reveal/", revelations.revelation, name="person_reveal"),
    path(ONE + "call/", revelations.call, name="person_call"),
]
