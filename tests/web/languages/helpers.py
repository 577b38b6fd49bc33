"""Constants and steps that several test files share."""

NOUNS = (
    *("records:record", "duties:duty", "reviews:review", "points:entry", "person", "history"),
    *("inspections:plan", "inspections:visit", "rounds:round", "rounds:draw", "recounts:visit", "oddities:oddity"),
    *("findings:finding", "findings:letter", "form", "form_answer", "form_answers", "my_case", "notices:circular"),
    *("scores:tree", "scores:assessment", "scores:objection", "scores:result", "reviewing:meeting", "reports:report"),
    *("schemes:version", "packs:institution", "packs:checklist", "policies:switch", "experts:consultation"),
)
