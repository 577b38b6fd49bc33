# Hours and courses. How these files are read: taizhang/web/help/topics.py
- code: hours
  pages: [/learning/, /me/hours/]
  posts: [member, secretary, office, district_office]
  rules: [study]
  question: {zh: "学时如何计算？", en: "Where do the hours of study come from?"}
  answer:
    zh: "学时自动计入。党员可查看本人明细，支部可查看本支部党员，上级仅可查看汇总。"
    en: "Hours count by themselves. Members see their own rows, a branch its members, and offices only totals."
  steps:
    - {zh: "学习未计入学时的，通常是记录缺少起止时间，可请支部在记录的“{Add photos or further details}”中补填。", en: "If a gathering is not counted, its record usually has no times. The branch can add them on the record's page, under “{Add photos or further details}”."}
    - {zh: "支部在[/learning/]点击党员姓名，再点击“{Record a lesson at home}”。", en: "As a branch, open a name in [/learning/] and press “{Record a lesson at home}”."}
- code: courses
  pages: [/learning/courses/, /learning/sessions/, /me/courses/]
  posts: [member, secretary, office, district_office]
  rules: [study]
  question: {zh: "如何开办培训班、报名和签到？", en: "How do we offer a course, invite members and take attendance?"}
  answer:
    zh: 开班时确定名额，也可分配给下级党组织。受邀党员在[/me/]自行答复，或由支部代为登记；按报名先后录取，满员后列入候补，依次递补。每场签到一次，学时和培训台账随之更新。
    en: "An office offers places and may share them out. Invited members answer in [/me/], or their branch does it for them. Those who accept first get the places; the others wait, and move up when somebody declines. Attendance is taken once a session; hours and the register of trainings follow."
  steps:
    - {zh: "党建办在[/learning/]点击“{Offer a course}”。", en: "In an office, press “{Offer a course}” in [/learning/]."}
    - {zh: "打开培训班，点击“{Invite members}”。", en: "Open the course and press “{Invite members}”."}
    - {zh: "培训当天点击“{Take attendance}”，只需标记缺席人员。", en: "On the day, press “{Take attendance}” and tap only those who did not come."}
