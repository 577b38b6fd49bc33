"""Addresses of terms and elections."""

from django.urls import path

from taizhang.modules.elections.views import confirmation, overview, preparation, voting

app_name = "elections"
urlpatterns = [
    path("elections/", overview.term_list, name="terms"),
    path("elections/new/", preparation.new_election, name="new"),
    path("me/election/", overview.own_election, name="own"),
    path("me/election/<uuid:key>/scrutiny/", voting.scrutiny, name="scrutiny"),
    path("elections/<uuid:key>/", overview.election_page, name="election"),
    path("elections/<uuid:key>/details/", preparation.election_details, name="details"),
    path("elections/<uuid:key>/exclusions/", preparation.exclusions, name="exclusions"),
    path("elections/<uuid:key>/candidates/", preparation.candidates, name="candidates"),
    path("elections/<uuid:key>/candidates/order/", preparation.candidate_order, name="order"),
    path("elections/<uuid:key>/cancellation/", preparation.cancellation, name="cancellation"),
    path("elections/<uuid:key>/restoration/", preparation.restoration, name="restoration"),
    path("elections/<uuid:key>/papers/", overview.ballot_papers, name="papers"),
    path("elections/<uuid:key>/screen/", overview.result_screen, name="screen"),
    path("elections/<uuid:key>/roll/", voting.roll_call, name="roll"),
    path("elections/<uuid:key>/count/", voting.paper_count, name="count"),
    path("elections/<uuid:key>/codes/", voting.voting_codes, name="codes"),
    path("elections/<uuid:key>/rounds/opening/", voting.round_opening, name="opening"),
    path("elections/<uuid:key>/rounds/supervision/", voting.supervision, name="supervision"),
    path("elections/<uuid:key>/rounds/closing/", voting.round_closing, name="closing"),
    path("elections/<uuid:key>/rounds/removal/", voting.round_removal, name="removal"),
    path("elections/<uuid:key>/empty-seats/", voting.empty_seats, name="empty_seats"),
    path("elections/<uuid:key>/resumption/", voting.resumption, name="resumption"),
    path("elections/<uuid:key>/posts/", voting.committee_posts, name="posts"),
    path("elections/<uuid:key>/submission/", confirmation.result_submission, name="submission"),
    path("elections/<uuid:key>/withdrawal/", confirmation.result_withdrawal, name="withdrawal"),
    path("elections/<uuid:key>/confirmation/", confirmation.result_confirmation, name="confirmation"),
    path("elections/<uuid:key>/return/", confirmation.result_return, name="return"),
    path("elections/<uuid:key>/revocation/", confirmation.confirmation_revocation, name="revocation"),
    path("elections/<uuid:key>/<slug:kind>.<slug:ending>", overview.election_document, name="document"),
]
