"""The addresses of the to-do page."""

from django.urls import path

from taizhang.web.inbox import done, messages, records, views, waiting_for
from taizhang.web.ui.page_views import join_views

TABS = {
    "others": waiting_for.waiting_for_others,
    "later": views.later_work,
    "done": done.done,
    "messages": messages.message_list,
}

urlpatterns = [
    path("notices/reading/", messages.mark_read_page, name="messages_reading"),
    path("inbox/", join_views(views.own_work, TABS), name="inbox"),
    path("inbox/records/", records.waiting_records, name="waiting_records"),
]
