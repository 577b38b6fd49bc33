"""Constants and steps that several test files share."""

PARTS = {
    "secretary": "secretary", "recorder": "recorder", "office": "street_officer", "district_office": "district_officer",
    "leader": "leader", "member": "member", "system_admin": "system_admin", "security_admin": "security_admin",
    "audit_admin": "audit_admin",
}  # fmt: skip
