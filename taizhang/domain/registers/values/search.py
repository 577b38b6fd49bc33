"""Find the entries that have a text in a field, as the field is shown or as its cell was written."""

from datetime import date

from django.db.models import Q, TextField
from django.db.models.functions import Cast
from django.db.models.lookups import IContains

from taizhang.domain.orgs.models import Person
from taizhang.domain.registers.definitions.field_type import FieldType
from taizhang.domain.registers.definitions.fields import PEOPLE, FieldDefinition
from taizhang.domain.registers.values.links import find_links
from taizhang.domain.registers.values.stored_forms import any_of, cast_shown
from taizhang.domain.registers.values.written_texts import select_written
from taizhang.kernel.text.names import normal_name


def match_text(field: FieldDefinition, text: str, on: date, column: str = "values") -> Q:
    """Return the condition for a text: people and linked entries by their whole name, masked numbers as shown."""
    sought = [text]
    if field.type is FieldType.ENTRY:
        sought = [link.key for link in find_links(field.register, {text}, on)[text]]
    elif field.type in PEOPLE:
        sought += map(str, Person.objects.filter(name=normal_name(text)).values_list("pk", flat=True))
    in_value = any_of(Q(IContains(cast_shown(field, column), part)) for part in sought)
    return in_value | Q(IContains(Cast(select_written(field.code, column), TextField()), text))
