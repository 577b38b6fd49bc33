# Planning a gathering, and leave from it.
- code: plan
  pages: []
  posts: [secretary, recorder]
  question: {zh: "怎么安排下一次活动、发通知？", en: "How do I plan the next gathering and announce it?"}
  answer:
    zh: 安排好时间、地点和主题，党员就能在自己的页面看到并请假，登记时也不用再填。安排与否由支部自定，不作统计。
    en: "Once you have planned the time, place and theme, members see them on their own page and can ask for leave. You do not enter them again in the record. Planning is optional, and nobody counts it."
  steps:
    - {zh: "在[/calendar/]点“{Plan a gathering}”，填好后点“{Save and write the notice}”。", en: "In [/calendar/], press “{Plan a gathering}”, fill in the form and press “{Save and write the notice}”."}
    - {zh: "点“{Copy the notice}”，贴到支部的群里。", en: "Press “{Copy the notice}”, and paste it into the branch's chat group."}
    - {zh: "活动办完，回到这次安排点“{Record}”。", en: "After the gathering, return to the plan and press “{Record}”."}

- code: leave
  pages: []
  posts: [member]
  question: {zh: "活动去不了，怎么请假？", en: "How do I ask for leave from a gathering?"}
  answer:
    zh: 下一次活动的时间和地点在[/me/]里。请假后，支部登记这次活动时就能看到。
    en: "[/me/] shows the time and place of the next gathering. The branch sees your leave when it records that gathering."
  steps:
    - {zh: "点“{Ask for leave}”，再点一个原因。", en: "Press “{Ask for leave}”, and then a reason."}
    - {zh: "又能去了，在同一页点“{I will come after all}”。", en: "If you can come after all, press “{I will come after all}” on the same page."}
