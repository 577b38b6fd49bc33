# Recording gatherings. How these files are read: taizhang/web/help/topics.py
- code: record
  pages: ["/ledger/?view=records", /records/new/, /records/]
  posts: [secretary, recorder]
  question: {zh: "如何登记组织生活？", en: "How do I record a gathering?"}
  answer:
    zh: 每次活动只登记一次。主题党日同时讲党课、召开党员大会的，一并勾选即可完成多项任务。
    en: "Record each gathering only once. If a theme day also included a Party lecture and a general meeting, tick them all. One record then fulfils several duties."
  steps:
    - {zh: "在首页点击“{Record a gathering}”或任务后的“{action|Record}”，核对活动类型和预填的日期、地点、主持人。", en: "Press “{Record a gathering}” on the home page, or “{action|Record}” next to a duty. Check the kinds of gathering and the proposed day, place and chair."}
    - {zh: "议题和会议记录至少填写一项。没有内容的记录仍可提交，但会标为需核实。", en: "Enter the topics or the minutes. A record without content can be submitted, but is marked as needing a check."}
    - {zh: "名单默认全部到会，只需标记缺席人员并选择原因。", en: "Everyone is marked as present. Select only the people who were absent, then the reason."}
    - {zh: "谈心谈话选择谈话双方，政治生日选择有关党员，党费填写应交、已交金额和未交人员。", en: "For a talk, select the people who talked. For a political birthday, select the member whose birthday it was. For Party dues, enter the amounts due and paid, and select who has not paid."}
    - {zh: "有决议的，填写责任人和期限，审核通过后自动列为任务。", en: "For a decision, enter the person responsible and the deadline. It becomes a duty automatically when the record is approved."}
    - {zh: "右侧显示可完成的任务和可得积分，核对后点击“{Submit for review}”。", en: "On the right, you see which duties the record fulfils and how many points it earns. Check this, then press “{Submit for review}”."}
    - {zh: "送审后显示审核单位和本月剩余任务；可“{Copy the message}”发至支部工作群，内容不含姓名。", en: "You then see who will review the record and how many items are left this month. Use “{Copy the message}” to post it in the branch's chat group. It contains no names."}

- code: roll
  pages: []
  posts: [secretary, recorder]
  question: {zh: "应到人数如何确定？请假和流动党员如何计算？", en: "Who is expected to attend? What about people on leave and floating members?"}
  answer:
    zh: 应到人数按活动当天的名册确定，不受此后名册变动影响。年老体弱、流动、出国（境）党员可不参加，参加的计为到会，未参加的不影响到会率。
    en: "The register on the day of the gathering decides who is expected. Later changes do not affect the record. Members who are old and frail, floating or abroad do not have to attend. If they come, they count as present. If they do not, the attendance rate does not fall."
  steps:
    - {zh: "列席人员和来宾单独填写，不计入应到人数，不参加表决。", en: "Enter guests separately. They are not counted as expected and do not vote."}

- code: vote
  pages: []
  posts: [secretary, recorder]
  question: {zh: "系统如何判定表决是否通过？", en: "How does the system decide whether a vote has passed?"}
  answer:
    zh: 按制度规定的比例判定：有表决权的党员半数以上到会方可表决，赞成人数超过应到会有表决权党员的半数为通过。接收预备党员或讨论转正，到会人数须超过半数。页面显示所需人数。
    en: "It uses the shares set in the rules and compares whole numbers. At least half of the members with voting rights must be present for a vote. To pass, more than half of all expected members with voting rights must vote in favour. To admit or confirm a member, more than half must be present. The calculation is shown on the page."

- code: drafts
  pages: [/records/drafts/]
  posts: [secretary, recorder]
  question: {zh: "填写中途断网或关闭页面，内容是否会丢失？", en: "What if I lose the connection or close the page before I finish?"}
  answer:
    zh: 内容随填随存于本机，每半分钟及离开页面时保存到服务器。断网恢复后自动保存；更换电脑后可继续填写。
    en: "Your entries are kept on your device as you type. They are saved on the server every half minute, when you leave the page, and when a lost connection is back. You can also continue on another computer."
  steps:
    - {zh: "最近的草稿列在首页的“{To-do list}”中；搜索“{My drafts}”可查看全部草稿。", en: "Your latest drafts are in the “{To-do list}” on the home page. Search for “{My drafts}” to see them all."}

- code: late-record
  pages: []
  posts: [secretary, recorder]
  question: {zh: "已召开的会议未及时登记，如何补录？", en: "How do I enter a gathering that I forgot to record?"}
  answer:
    zh: "点击“{Record a gathering}”，将日期改为实际召开日期，上个月的会议也可补录。任务按召开日期计算。"
    en: "Press “{Record a gathering}” as usual, and set the day on which it was held, even if that was last month. Duties count by that day."
  steps:
    - {zh: "从往期任务进入时，当时已召开的，选择日期后点击“{Enter it late}”；现在补开的，点击“{Make up for it now}”。", en: "A duty of a past period asks first. If it was held then, choose the day and press “{Enter it late}”. Otherwise press “{Make up for it now}”."}
    - {zh: "活动结束七天后登记的，记录标注“补录”；在任务的登记期限内（一般为到期后35天）不扣分。", en: "Records entered over seven days after the gathering are marked late. They lose no points until the duty's recording deadline, usually 35 days after its due day."}
    - {zh: "超过登记期限的，任务仍算完成，但记为“逾期补录”，考核得分可能减少。", en: "After that deadline the duty is still met, but it is not on time, and may earn less in an assessment."}

- code: returned
  pages: []
  posts: [secretary, recorder]
  question: {zh: "记录被退回或送审后发现有误，如何处理？", en: "What if a record is sent back, or I find a mistake after I submit it?"}
  answer:
    zh: "被退回的记录及原因显示在首页，点击“{Revise}”后重新送审，审核人可看到修改之处。尚未审核的可自行“{Withdraw}”。已通过的可“{Request a correction}”。"
    en: "A returned record is in the to-do list on the home page, with the reason. Press “{Revise}”, correct it and submit it again. The reviewer sees what you changed. You can “{Withdraw}” a record that has not been reviewed yet. If it is approved, press “{Request a correction}”."
  steps:
    - {zh: "是否逾期补录按首次提交的日期计算，退回修改不受影响。", en: "The day of the first submission counts, so a return does not make a record late."}

- code: record-correction
  pages: []
  posts: [secretary, recorder]
  question: {zh: "记录审核通过后发现有误，如何更正？", en: "How do I correct a record that has been approved?"}
  answer:
    zh: "打开记录，点击“{Request a correction}”，修改后提交。审核单位同意后，任务、积分和学时随之更新；同意前仍以原记录为准。"
    en: "Open it, press “{Request a correction}”, and change what is wrong. Duties, points and hours follow once the reviewer accepts it. Until then, the approved version counts."
  steps:
    - {zh: "申请被退回的，可“{Change the request}”后再次提交，也可“{Withdraw the request}”。", en: "If the request is sent back, press “{Change the request}” or “{Withdraw the request}”."}
    - {zh: "因更改日期或增加活动类型而完成的任务，按申请之日计算登记时间。", en: "A duty that is gained by another day or kind counts as recorded on the day of the request."}

- code: evidence
  pages: []
  posts: [secretary, recorder, office]
  question: {zh: "是否需要上传照片和材料？", en: "Do I have to upload photos or documents?"}
  answer:
    zh: 默认不需要，以会议记录和到会名单为依据；{district}级依据文件要求附照片的除外。照片不加分。自愿上传的照片会自动压缩，并去除定位和设备信息；文字材料可选择上传原图。
    en: "Not unless the {district} has recorded a document that requires a photo. The minutes and the attendance list are enough, and photos earn no points. If you add photos, their location and device information is removed automatically. Large photos are made smaller; for a page of text, you can choose to send the original."

- code: paper
  pages: [/paper/]
  posts: [secretary, recorder, office]
  question: {zh: "支部没有电脑，如何登记和送审？", en: "Our branch has no computer. How do we record and submit gatherings?"}
  answer:
    zh: "在[/ledger/]的“{More}”或登记页点击“{Paper sheets}”，可按月、季或全年打印，表上印有制度依据、应到名单和法定到会人数。会上只需填写缺席人员、议题和决议，会后录入一次。街道也可代录，支部会收到通知；录入人不得审核。"
    en: "“{Paper sheets}”, under “{More}” in [/ledger/] and on the record form, prints a sheet for each gathering of the month, quarter or year, with the rule, the attendance list and the quorum. At the meeting, write down only who was absent, the topics and the decisions. Anyone with a computer then enters them once. The street can do this too. The person who enters a record does not review it, and the branch is notified."
  steps:
    - {zh: "点击“{Print these sheets}”，带至会场；到会人员不填，缺席人员填写代码。", en: "Press “{Print these sheets}” and take them to the meeting. On the attendance list, leave the box empty for people who came. Enter a code for people who were absent."}
    - {zh: "点击“{Download all as one workbook}”，对照纸质表填写；未召开的会议留空，导入时自动跳过。", en: "“{Download all as one workbook}” has the same boxes. Copy what is on the paper. If a meeting was not held, leave its sheet empty. It is skipped automatically."}
    - {zh: "点击“{Upload and preview}”，核对任务、积分和错误提示后送审，可附扫描件。", en: "Press “{Upload and preview}” to see which duties will be fulfilled, how many points are earned and which cells have errors. Then submit. You can also attach a scan."}
    - {zh: "延后录入的按召开日期计算，在登记期限内不扣分；重复上传不会重复登记。", en: "You can enter a record a few days later. The date of the meeting counts. No points are deducted until the duty's recording deadline. If you upload the same file twice, it is recorded only once."}
