# Setting and sitting exams. How these files are read: taizhang/web/help/topics.py
- code: exams
  pages: [/exams/, /exams/new/, /exams/file/]
  posts: [secretary, office, district_office]
  question: {zh: "怎么组织一次微考场或党性体检？", en: "How do I hold a short exam or a Party spirit check-up?"}
  answer:
    zh: 党建办上传 Word 试题就能出一场考试，满分100分；支部用上级已开放练习的试卷。没有文件依据的考试一律自愿参加。支部只看得到谁答了；组织者从十人起看得到平均分和每道题的情况，看不到任何人的成绩。答案有误的，更正后自动重新判分。
    en: "An office sets an exam of 100 marks from a Word file; a branch uses a paper released for practice. Without a document that requires it, an exam is voluntary. A branch sees only who has sat it. Those who set it see the mean and how each question did from ten people on, and nobody's marks. If a key was wrong, correct it, and everybody is marked again."
  steps:
    - {zh: "在[/exams/]点“{Set an exam from Word}”（支部点“{Set an exam}”）。", en: "In [/exams/], press “{Set an exam from Word}”, or in a branch “{Set an exam}”."}
    - {zh: "支部打开这次考试，点“{Print the slips}”，发给没有账号的党员。", en: "The branch opens the exam and presses “{Print the slips}” for members without an account."}
    - {zh: "用纸笔作答的，点“{Enter paper sheets}”，每人录入一行。", en: "For those who answer on paper, press “{Enter paper sheets}” and type one line for each."}
- code: sitting
  pages: [/exams/mine/, /exam/]
  posts: [member]
  question: {zh: "怎么答题？手机没电了怎么办？", en: "How do I sit an exam, and what if my phone fails?"}
  answer:
    zh: 每答一题就保存一题。手机没电或断网时，换一部手机再扫答题条，就能接着答；其间照常计时。时间到了会自动交卷，已保存的答案都算数。成绩只有您自己看得到。
    en: "Each answer is saved as you give it. If the phone or its connection fails, scan your slip with another one and go on; the clock keeps running. When the time is over, all saved answers are submitted for you. Only you see your marks."
  steps:
    - {zh: "扫答题条上的二维码，或打开[/me/]。", en: "Scan the code on your slip, or open [/me/]."}
    - {zh: "点“{Begin the exam}”，一屏答一题。", en: "Press “{Begin the exam}” and answer one question a screen."}
    - {zh: "点“{Submit the exam}”看成绩，还可以“{Practise the wrong ones}”。", en: "Press “{Submit the exam}” for your result, then “{Practise the wrong ones}”."}
