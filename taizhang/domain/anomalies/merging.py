"""Declare what a merge of people leaves as it is."""

from taizhang.domain.anomalies.models import Clarification
from taizhang.domain.orgs.merges.rules import leave_unchanged

leave_unchanged({Clarification: "person"})  # append-only
