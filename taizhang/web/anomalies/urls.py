"""Addresses of anomalies."""

from django.urls import path

from taizhang.web.anomalies import views

app_name = "oddities"
urlpatterns = [
    path("visits/oddities/", views.anomaly_list, name="oddities"),
    path("visits/oddities/<uuid:key>/", views.anomaly_page, name="oddity"),
    path("visits/oddities/<uuid:key>/explanation/", views.explanation, name="explanation"),
    path("visits/oddities/<uuid:key>/judgement/", views.judgement, name="judgement"),
    path("visits/oddities/<uuid:key>/reopening/", views.judgement_withdrawal, name="reopening"),
]
