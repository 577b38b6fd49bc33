"""The URLs of the help.

It is public, since people who cannot sign in need it most. The rules of requirements need a sign-in.
"""

from django.urls import path

from taizhang.web.help import views

app_name = "help"
urlpatterns = [
    path("help/", views.index, name="index"),
    path("help/guides/<slug:code>/", views.guide, name="guide"),
    path("help/institutions/<str:code>/", views.requirement, name="institution"),
    path("help/manuals/<slug:code>/", views.manual, name="manual"),
    path("help/rules/<slug:code>/", views.rules, name="rules"),
    path("help/tours/<slug:code>/", views.tour, name="tour"),
    path("help/tours/<slug:code>/beginning/", views.beginning, name="beginning"),
    path("help/tours/<slug:code>/ending/", views.ending, name="ending"),
    path("help/<slug:code>/", views.topic, name="topic"),
]
