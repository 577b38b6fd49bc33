# What visits and the machine notice in records. How these files are read: taizhang/web/help/topics.py
- code: recounts
  pages: [/visits/recounts/]
  posts: [office, district_office, secretary]
  question: {zh: "走访时怎么核对记录？", en: "How are records checked during a visit?"}
  answer:
    zh: 走访当天早上随机抽出三条记录，事先谁也不知道是哪几条；检查人员也可以再选。把核对到的人数填在所报人数旁边，不一致时写明可能的原因。原记录、积分和任务都不因此改变。
    en: "Three records are drawn at random on the morning of the visit. No one knows in advance which ones. Inspectors can also choose more. They enter the number of people they found next to the number reported. If the two differ, they add the possible reason. The original record, its points and its duties do not change."
  steps:
    - {zh: "在[/visits/]打开本次走访，点“{Recounted records}”旁边的“全部”。", en: "In [/visits/], open the visit and select “All” next to “{Recounted records}”."}
    - {zh: "填错了可以撤销或更正，原来填的一并保留。", en: "If you make a mistake, you can undo or correct it. The original entry is also kept."}
- code: oddities
  pages: [/visits/oddities/]
  posts: [office, district_office, secretary]
  question: {zh: "“待核情况”是什么？会扣分吗？", en: "What are anomalies, and do they cost points?"}
  answer:
    zh: 系统把四种情况列出来请人看一眼：照片在别的日期用过、两个组织的会议记录雷同、同一个人同一时间在两处、一个季度的记录集中在季末录入。它们常有正当原因，所以不扣分、不通报，也不影响考核。从多少算起，写在制度标准里。
    en: "The system lists four things for a person to look at: a photo already used on another date, very similar minutes from two organisations, one person in two places at once, and a quarter's records all entered at its end. There is often a good reason, so no points are deducted, nothing is made public and no assessment is affected. The rule pack says when something is listed."
  steps:
    - {zh: "在[/visits/]点“{Anomalies}”，打开一条就能看到有关的记录。", en: "In [/visits/], press “{Anomalies}” and open one to see the records it is about."}
    - {zh: "所涉组织可以在“{Explain it}”里写一句原因。", en: "The organisation concerned can write one sentence about the reason under “{Explain it}”."}
    - {zh: "上级党建办看过后，选“{all right}”或“{needs checking}”并写明理由；选错可以撤销。", en: "The Party-building office above looks at it, chooses “{all right}” or “{needs checking}”, and gives a reason. A wrong choice can be undone."}
