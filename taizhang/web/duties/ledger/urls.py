"""Addresses of the ledgers."""

from django.urls import path

from taizhang.web.duties.ledger import views
from taizhang.web.duties.ledger.grid.views import table

app_name = "ledger"
urlpatterns = [
    path("ledger/", views.ledger, name="ledger"),
    path("ledger/table/", table, name="table"),
    path("ledger/workbook/", views.workbook, name="workbook"),
    path("ledger/not-applicable/", views.not_applicable, name="not_applicable"),
    path("organizations/<str:code>/ledger/", views.of_organization, name="organization"),
    path("people/<uuid:key>/ledger/", views.person_ledger, name="person"),
    path("me/ledger/", views.my_ledger, name="me"),
]
