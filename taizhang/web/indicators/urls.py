"""Route the pages of statistics."""

from django.urls import path

from taizhang.web.indicators import views

app_name = "indicators"
urlpatterns = [
    path("indicators/rows/", views.row_list, name="rows"),
]
