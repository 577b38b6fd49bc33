# Setting and sitting exams. How these files are read: taizhang/web/help/topics.py
- code: exams
  pages: [/learning/exams/, /exams/, /exams/new/, /exams/file/]
  posts: [secretary, office, district_office]
  rules: [exams#marks, exams#hidden-answers]
  question: {zh: "如何组织微考场或党性体检？", en: "How do I hold a short exam or a Party spirit check-up?"}
  answer:
    zh: "党建办上传 Word 试题即可组织考试；支部使用上级已开放练习的试卷。无文件依据的考试一律自愿参加。"
    en: "An office sets an exam from a Word file; a branch uses a paper released for practice. Without a document that requires it, an exam is voluntary."
  steps:
    - {zh: "在[/learning/]点击“{Set an exam from Word}”（支部点击“{Set an exam}”）。", en: "In [/learning/], press “{Set an exam from Word}”, or in a branch “{Set an exam}”."}
    - {zh: "支部打开这次考试，点击“{Print the slips}”，发给没有账号的党员。", en: "The branch opens the exam and presses “{Print the slips}” for members without an account."}
    - {zh: "用纸笔作答的，点击“{Enter paper sheets}”，每人录入一行，本人的答卷由他人录入。", en: "For those who answer on paper, press “{Enter paper sheets}” and type one line for each. Somebody else enters your own."}
- code: sitting
  pages: [/exams/mine/, /exam/]
  posts: [member]
  question: {zh: "如何答题？手机没电或断网时如何处理？", en: "How do I sit an exam, and what if my phone fails?"}
  answer:
    zh: 答案逐题保存。手机没电或断网时，更换手机重新扫描答题条即可继续，其间照常计时。到时自动交卷，已保存的答案均有效。成绩仅本人可见。
    en: "Each answer is saved as you give it. If the phone or its connection fails, scan your slip with another one and go on; the clock keeps running. When the time is over, all saved answers are submitted for you. Only you see your marks."
  steps:
    - {zh: "扫答题条上的二维码，或打开[/me/]。", en: "Scan the code on your slip, or open [/me/]."}
    - {zh: "点击“{Begin the exam}”，逐题作答。", en: "Press “{Begin the exam}” and answer one question a screen."}
    - {zh: "点击“{Submit the exam}”查看成绩，还可“{Practise the questions you missed}”。", en: "Press “{Submit the exam}” for your result, then “{Practise the questions you missed}”."}
