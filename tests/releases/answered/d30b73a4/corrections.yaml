# The answers in which this release was wrong, each with the right value and the reason.
- {"request": "chenhaogui /registers/joining-the-party/?format=xlsx", "what": "column 6 of 发展党员", "now": "下一期限|2018-06-02|2018-06-30||||||2018-05-16||2018-06-14", "because": "An office's time ran from the day of the step before, although that step reached it only later."}
- {"request": "wangzhiling /audit/?format=xlsx", "what": "rows of 审计日志", "now": 3648, "because": "The upgrade records what it does to stored data."}
