"""The addresses of the home page."""

from django.urls import path

from taizhang.web.home import clock, views

urlpatterns = [
    path("", views.home, name="home"),
    path("home/visits/", views.coming, name="home_visits"),
    path("home/clock/", clock.clock, name="home_clock"),
]
