- code: cards
  pages: []
  posts: [secretary, office, district_office]
  rules: [filling#limits, filling#permissions]
  question: {zh: "如何为每名党员各填一份登记表？", en: "How do I fill a card for each member?"}
  answer:
    zh: "登记表可只填一人，也可为一个支部的党员各填一份并打包下载。"
    en: "Fill a card for one member, or for each member of a branch as a ZIP file."
  steps:
    - {zh: "在[/filling/]选择空白登记表。", en: "In [/filling/], choose the blank card."}
    - {zh: "在“{Filled for}”中选择支部或党员，也可输入姓名。", en: "Under “{Filled for}”, choose a branch or a member, or enter a name."}
    - {zh: "核对第一份后，点击“{Download the filled form}”。", en: "Check the first copy, and press “{Download the filled form}”."}
