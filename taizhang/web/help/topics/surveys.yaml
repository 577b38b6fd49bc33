# Surveys. How these files are read: taizhang/web/help/topics.py
- code: surveys
  pages: ["/review-meetings/?view=surveys", /surveys/, /survey/]
  posts: [secretary, office, district_office]
  question: {zh: "如何组织群众或党员对支部进行满意度测评？", en: "How do we ask residents or members to judge our work?"}
  answer:
    zh: 每次测评设五个问题，扫码或填写纸质问卷，不记名。结果于结束后显示，答卷不足十份的不显示。上级党建办组织的测评结束后计入当年考核。群众反映的事项由上级党建办答复，反映人凭查询码查看并评价。
    en: "A survey has five questions, answered by QR code or on paper, without a name. The result is shown after the close, from ten answers on. A survey that an office holds counts in the year's assessment when it is closed. The office above answers what people ask for, and they follow and judge it with their code."
  steps:
    - {zh: "在[/review-meetings/]点击“{Prepare a survey}”，核对问题后点击“{Open the survey}”。", en: "In [/review-meetings/], press “{Prepare a survey}”, read the questions and press “{Open the survey}”."}
    - {zh: "点击“{Print the poster}”并张贴；收回的纸质问卷通过“{Enter the paper count}”录入。", en: "Press “{Print the poster}” and put it on the door. Type in paper forms under “{Enter the paper count}”."}
    - {zh: "到期后点击“{Close and count}”。", en: "After the last day, press “{Close and count}”."}
