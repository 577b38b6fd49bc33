"""Route the list of all pages."""

from django.urls import path

from taizhang.web.menu import views

urlpatterns = [path("site-map/", views.site_map, name="site_map")]
