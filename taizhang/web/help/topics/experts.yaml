# The panel of experts. How these files are read: taizhang/web/help/topics.py
- code: experts
  pages: [/consultations/, /consultations/new/]
  posts: [secretary, office, district_office]
  question: {zh: "支部自己解决不了的问题，怎么请专家会诊？", en: "How do we ask the experts about a problem that our branch cannot solve?"}
  answer:
    zh: 写清楚问题，附上能说明情况的记录，由{district}里安排一位不属于本支部的专家来看。专家写出症结，最多提三条建议，每条都有期限，像其他任务一样列在支部的待办里。请专家会诊不影响考核。
    en: "Describe the problem clearly and attach the records that show it. The {district} assigns an expert from outside your branch. The expert writes down the root cause and prescribes up to three actions, each with a due date. These appear in your branch's list like any other duty. Asking the experts does not affect your assessment."
  steps:
    - {zh: "在[/consultations/]点“{Ask the panel}”。", en: "In [/consultations/], press “{Ask the panel}”."}
    - {zh: "写明问题，选有关的制度和记录。", en: "Describe the problem and choose the institutions and records that it concerns."}
    - {zh: "建议办完后，在同一页的“{Report the outcome}”里写一句。", en: "When you have done what was prescribed, write a sentence under “{Report the outcome}” on the same page."}
- code: panel
  pages: [/consultations/panel/, /consultations/meetings/]
  posts: [district_office]
  question: {zh: "专家库和集中研判会怎么管理？", en: "How do I manage the panel of experts and its case meetings?"}
  answer:
    zh: 专家从全{district}党员中选，每人注明熟悉哪些制度。{district}里定期把几个问题放在一起研判，写出共同的原因，大家都能看到。
    en: "Experts are chosen from all members in the {district}. For each expert, the panel shows which institutions they know well. The {district} regularly holds a meeting to discuss several problems together. The experts write down the common causes, and everyone can read them."
  steps:
    - {zh: "在[/consultations/]打开“{The panel}”，点“{Add an expert}”。", en: "In [/consultations/], open “{The panel}” and press “{Add an expert}”."}
    - {zh: "在[/consultations/]打开“{Case meetings}”安排研判会，会后写下共同的原因。", en: "In [/consultations/], open “{Case meetings}” and plan a meeting. Write down the common causes afterwards."}
