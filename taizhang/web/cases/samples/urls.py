"""Addresses of samples."""

from django.urls import path

from taizhang.web.cases.samples import views

urlpatterns = [
    path("samples/", views.samples, name="samples"),
    path("samples/draws/", views.drawing, name="samples_drawing"),
    path("samples/mine/", views.my_sample, name="samples_mine"),
    path("samples/mine/<uuid:key>/", views.reading, name="samples_reading"),
    path("samples/mine/<uuid:key>/declining/", views.declining, name="samples_declining"),
    path("samples/<str:month>/", views.one_draw, name="sample_draw"),
    path("samples/<str:month>/file/", views.draw_file, name="sample_file"),
]
