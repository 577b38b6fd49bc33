"""The units that several subjects share."""

from django.utils.translation import pgettext_lazy

from taizhang.domain.indicators.unit import RATE_CODE, Unit

RATE = Unit(RATE_CODE, "", places=1, is_padded=True)
PEOPLE = Unit("people", pgettext_lazy("unit of an indicator", "people"))
ATTENDANCES = Unit("attendances", pgettext_lazy("unit of an indicator", "attendances"))
ORGANIZATIONS = Unit("organizations", pgettext_lazy("unit of an indicator", "organisations"))
ITEMS = Unit("items", pgettext_lazy("unit of an indicator", "items"))
DUTIES = Unit("duties", pgettext_lazy("unit of an indicator", "duties"))
TIMES = Unit("times", pgettext_lazy("unit of an indicator", "times"))
AGE = Unit("age", pgettext_lazy("unit of an indicator", "years old"))
YEARS = Unit("years", pgettext_lazy("unit of an indicator", "years"))
HOURS = Unit("hours", pgettext_lazy("unit of an indicator", "hours"), places=1)
POINTS = Unit("points", pgettext_lazy("unit of an indicator", "points"), places=2)
YUAN = Unit("yuan", pgettext_lazy("unit of an indicator", "yuan"), places=2, is_padded=True)
