# The answers in which this release was wrong, each with the right value and the reason.
- {"request": "wangzhiling /audit/?format=xlsx", "what": "rows of 审计日志", "now": 3575, "because": "The upgrade records what it does to stored data."}
