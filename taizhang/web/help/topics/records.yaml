# Recording gatherings. How these files are read: taizhang/web/help/topics.py
- code: record
  pages: [/records/new/, /records/]
  posts: [secretary, recorder]
  question: {zh: "怎么记一次活动？", en: "How do I record a gathering?"}
  answer:
    zh: 一次活动只记一次。主题党日上同时讲了党课、开了党员大会，就把几项一起勾上，几项任务一次完成。
    en: "Record each gathering only once. If a theme day also included a Party lecture and a general meeting, tick them all. One record then fulfils several duties."
  steps:
    - {zh: "在首页点“{Record a gathering}”，或点任务后面的“{Record}”，时间、地点、主持人已按上次填好。", en: "Press “{Record a gathering}” on the home page, or “{Record}” next to a duty. The time, place and chair are filled in from last time."}
    - {zh: "名单默认全到，只点没来的人，再点请假原因。", en: "Everyone is marked as present. Select only the people who were absent, then the reason."}
    - {zh: "谈心谈话点谈话双方，政治生日点过生日的党员，党费填应交、已交和未交的人。", en: "For a talk, select the people who talked. For a political birthday, select the member whose birthday it was. For Party dues, enter the amounts due and paid, and select who has not paid."}
    - {zh: "有决议就写上负责人和期限，通过后自动变成任务。", en: "For a decision, enter the person responsible and the deadline. It becomes a duty automatically when the record is approved."}
    - {zh: "右边同时算出会完成哪些任务、得几分；看过再点“{Submit for review}”。", en: "On the right, you see which duties the record fulfils and how many points it earns. Check this, then press “{Submit for review}”."}
    - {zh: "提交后写明交给了谁、本月还剩几项；“{Copy the message}”可以发到支部群，里面没有人名。", en: "You then see who will review the record and how many items are left this month. Use “{Copy the message}” to post it in the branch's chat group. It contains no names."}

- code: roll
  pages: []
  posts: [secretary, recorder]
  question: {zh: "谁算应到，请假和流动党员怎么算？", en: "Who is expected to attend? What about people on leave and floating members?"}
  answer:
    zh: 应到人数按活动当天的名册自动定下，以后名册变动不影响这次记录。年老体弱、流动、出国（境）的党员可不参加，来了照样算到会，不来不拉低比例。
    en: "The register on the day of the gathering decides who is expected. Later changes do not affect the record. Members who are old and frail, floating or abroad do not have to attend. If they come, they count as present. If they do not, the attendance rate does not fall."
  steps:
    - {zh: "列席和来宾单独写，不进应到、不参加表决。", en: "Enter guests separately. They are not counted as expected and do not vote."}

- code: vote
  pages: []
  posts: [secretary, recorder]
  question: {zh: "表决算不算通过，系统怎么判断？", en: "How does the system decide whether a vote has passed?"}
  answer:
    zh: 按制度写明的比例用整数比较：有表决权的党员半数以上到会才能表决，赞成超过应到会有表决权党员的半数才算通过。算式直接显示在页面上。
    en: "It uses the shares set in the rules and compares whole numbers. At least half of the members with voting rights must be present for a vote. To pass, more than half of all expected members with voting rights must vote in favour. The calculation is shown on the page."

- code: drafts
  pages: [/records/drafts/]
  posts: [secretary, recorder]
  question: {zh: "填到一半断网、关了页面怎么办？", en: "What if I lose the connection or close the page before I finish?"}
  answer:
    zh: 边填边存。断网时内容留在本机，恢复后自动补存；换一台电脑也能接着填。
    en: "Your entries are saved as you type. Without a connection, they stay on your device and are saved when the connection is back. You can also continue on another computer."
  steps:
    - {zh: "没提交的都在“{My drafts}”里。", en: "Everything you have not submitted is under “{My drafts}”."}

- code: late-record
  pages: []
  posts: [secretary, recorder]
  question: {zh: "以前开过的会忘了记，怎么补录？", en: "How do I enter a gathering that I forgot to record?"}
  answer:
    zh: "和平时一样点“{Record a gathering}”，把日期改成实际开会的那一天，上个月的也可以。任务按开会的日子算。"
    en: "Press “{Record a gathering}” as usual, and set the day on which it was held, even if that was last month. Duties count by that day."
  steps:
    - {zh: "从往期任务进入时先选一次：当时开过的选好日期点“{Enter it late}”，现在才开的点“{Make up for it now}”。", en: "A duty of a past period asks first. If it was held then, choose the day and press “{Enter it late}”. Otherwise press “{Make up for it now}”."}
    - {zh: "活动后七天以上才记的，盖“补录”字样，不扣分。", en: "Records entered over seven days after the gathering are marked late, but lose no points."}

- code: returned
  pages: []
  posts: [secretary, recorder]
  question: {zh: "记录被退回，或者交上去才发现错了？", en: "What if a record is sent back, or I find a mistake after I submit it?"}
  answer:
    zh: "退回的写明原因，显示在首页最上面；点“{Revise}”改后再交，改了哪里审核的人看得见。还没审的可以自己“{Withdraw}”。已通过的请上级撤销通过，任务和积分随之退回。"
    en: "A returned record is at the top of the home page, with the reason. Press “{Revise}”, correct it and submit it again. The reviewer sees what you changed. You can “{Withdraw}” a record that has not been reviewed yet. If it is approved, ask the office above to undo the approval. This also undoes its duties and points."
  steps:
    - {zh: "活动后七天以上才记的，盖“补录”字样，不扣分。", en: "Records entered over seven days after the gathering are marked late, but lose no points."}

- code: evidence
  pages: []
  posts: [secretary, recorder, office]
  question: {zh: "要不要传照片和材料？", en: "Do I have to upload photos or documents?"}
  answer:
    zh: 不用。会议记录和到会名单就是依据；照片从不作要求，也不加分。愿意传的，照片里的定位和设备信息会自动去掉。
    en: "No. The minutes and the attendance list are enough. Photos are never required and earn no extra points. If you add photos, their location and device information is removed automatically."

- code: paper
  pages: [/paper/]
  posts: [secretary, recorder, office]
  question: {zh: "支部没有电脑，怎么记、怎么交？", en: "Our branch has no computer. How do we record and submit gatherings?"}
  answer:
    zh: "[/paper/]按本月、本季或全年印好要办的每次活动：制度依据、应到名单、法定到会人数都在纸上。会上只写谁没到、议题和决议；谁有电脑谁录一次，街道也可以代录，录的人不审核，支部会收到通知。"
    en: "[/paper/] prints a sheet for each gathering of the month, quarter or year, with the rule, the attendance list and the quorum. At the meeting, write down only who was absent, the topics and the decisions. Anyone with a computer then enters them once. The street can do this too. The person who enters a record does not review it, and the branch is notified."
  steps:
    - {zh: "“{Print these sheets}”，开会时带去；名册上到会的不填，没到的写代码。", en: "Press “{Print these sheets}” and take them to the meeting. On the attendance list, leave the box empty for people who came. Enter a code for people who were absent."}
    - {zh: "“{Download all as one workbook}”里是同样的格子，照纸填；没开的会不填，自动略过。", en: "“{Download all as one workbook}” has the same boxes. Copy what is on the paper. If a meeting was not held, leave its sheet empty. It is skipped automatically."}
    - {zh: "“{Upload and preview}”先看会完成哪些任务、得几分、哪一格不对，再提交；扫描件可以一并附上。", en: "Press “{Upload and preview}” to see which duties will be fulfilled, how many points are earned and which cells have errors. Then submit. You can also attach a scan."}
    - {zh: "晚几天录没关系：按开会的日子算，只盖“补录”，不扣分；同一文件传两次也不会重记。", en: "You can enter a record a few days later. The date of the meeting counts. The record is marked as a late entry, but no points are deducted. If you upload the same file twice, it is recorded only once."}
