"""Addresses of review meetings, and of the ballot of their panels."""

from django.urls import path

from taizhang.web.assessments.review_meetings import lists, ratings
from taizhang.web.assessments.review_meetings.views import ballots, meetings, reports
from taizhang.web.ui.page_views import join_views

app_name = "reviewing"
urlpatterns = [
    path("review-meetings/", join_views(ratings.ratings, ratings.get_list_views()), name="meetings"),
    path("review-meetings/new/", meetings.new_meeting, name="new_meeting"),
    path("review-meetings/<uuid:key>/", meetings.meeting, name="meeting"),
    path("review-meetings/<uuid:key>/opening/", meetings.opening, name="opening"),
    path("review-meetings/<uuid:key>/closing/", meetings.closing, name="closing"),
    path("review-meetings/<uuid:key>/calling-off/", meetings.calling_off, name="calling_off"),
    path("review-meetings/<uuid:key>/screen/", meetings.screen, name="screen"),
    path("review-meetings/<uuid:key>/paper/", meetings.paper, name="paper"),
    path("review-meetings/<uuid:key>/results/", lists.results, name="results"),
    path("review-meetings/<uuid:key>/reports/", reports.report_adding, name="adding"),
    path("review-meetings/<uuid:key>/seats/", meetings.seats, name="seats"),
    path("review-meetings/<uuid:key>/codes/", meetings.codes, name="codes"),
    path("review-meetings/seats/<uuid:key>/removal/", meetings.seat_removal, name="seat_removal"),
    path("review-meetings/reports/<uuid:key>/", reports.report, name="report"),
    path("review-meetings/reports/<uuid:key>/removal/", reports.report_removal, name="removal"),
    path("review-meetings/reports/<uuid:key>/comment/", reports.commenting, name="comment"),
    path("review-meetings/reports/<uuid:key>/self-report/", reports.writing, name="writing"),
    path("review-meetings/reports/<uuid:key>/taking-back/", reports.taking_back, name="taking_back"),
    path("panel/", ballots.panel, name="panel"),
    path("panel/ballot/", ballots.casting, name="casting"),
    path("panel/thanks/", ballots.thanks, name="thanks"),
]
