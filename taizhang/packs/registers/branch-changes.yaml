# 组织设置和班子调整：一份请示一行。请示、批复和变更用同一份内容，办理变更后自动办结。
register: branch-changes
version: 1
title: {zh: 组织设置和班子调整, en: Changes of branches and secretaries}
add_label: {zh: 提出请示, en: Make a request}
basis: {document: 中国共产党支部工作条例（试行）, clause: 第四条至第七条、第二十一条, issued: 2018-10-28}
source: {zh: "条例文本（转载）。条例规定成立党支部的批复时间一般不超过1个月；其他事项未规定时限，参照执行。", en: "Text of the regulation (copy). It gives one month for the reply to a founding. It sets no time for the other changes, which get the same."}
note: {zh: "党支部提出请示，成立党支部的由其上级党组织提出；乡镇（街道）或单位党委批复、办理变更，并报上级党委组织部门备案。不同意或撤回的，不作任何变更。党委直接作出决定的，在该党组织的页面办理，无须请示。", en: "The branch makes the request, or for a founding the organisation above it. The committee of the street or unit replies, makes the change, and reports it to the district. A refused or withdrawn request changes nothing. A committee that decides by itself makes the change on the organisation's page."}
valid: {from: 2018-01-01, to: 2028-12-31}
of: organization
kept_by: [street, unit, community, general, branch, joint_branch, temporary_branch]
key: [branch, change, new_name]
columns: [branch, change, new_name, into, secretary]
fields:
  branch: {type: organization, required: true, label: {zh: 请示单位, en: Requesting organisation}, among: {within: own}}
  change:
    type: choice
    required: true
    label: {zh: 请示事项, en: Change}
    options:
      founding: {zh: 成立党支部, en: Found a branch}
      split: {zh: 分设党支部, en: Split the branch}
      merger: {zh: 合并党支部, en: Merge the branch}
      closure: {zh: 撤销党支部, en: Dissolve the branch}
      appointment: {zh: 调整书记, en: Change the secretary}
  new_name: {type: text, label: {zh: 新党支部全称, en: Full name of the new branch}}
  formal_count: {type: whole, least: 3, most: 999, summed: false, label: {zh: 拟编入正式党员数, en: Full members that it will have}, hint: {zh: 有正式党员3人以上方可成立，党员一般不超过50人。, en: "A branch needs three full members, and usually has at most 50 members."}}
  moving: {type: people, label: {zh: 划入新党支部的党员, en: Members who move to the new branch}, hint: {zh: 在原支部担任的职务随之免除。, en: They lose their posts in this branch.}}
  into: {type: organization, label: {zh: 并入的党组织, en: Organisation to merge into}, among: {kinds: [general, branch, joint_branch, temporary_branch]}}
  secretary: {type: person, label: {zh: 书记人选, en: Proposed secretary}, among: {standing: formal}, hint: {zh: 原书记随之免职；未兼任其他职务的，不再是班子成员。, en: "The present secretary is relieved, and leaves the committee unless they hold another post."}}
  reason: {type: long_text, required: true, label: {zh: 请示理由, en: Reasons for the request}, hint: {zh: 原文写入请示。调整书记的，写明选举情况。, en: "The request prints this text. For a secretary, say how the election went."}}
  reply_number: {type: text, filled_by: [street, unit, district], label: {zh: 批复文号, en: Number of the reply}}
  objection: {type: long_text, required_from: refused, filled_by: [street, unit, district], label: {zh: 不同意的理由, en: Reasons for the refusal}}
steps:
  requested: {label: {zh: 提出请示, en: Requested}, rests_on: [new_name, formal_count, moving, into, secretary]}
  approved:
    label: {zh: 批复同意, en: Approved}
    task: {zh: 研究批复, en: Reply to the request}
    waiting: {zh: "待{owner}批复", en: "Waiting for the reply of {owner}"}
    fields: [reply_number]
    filled_by: [street, unit, district]
    within: {after: requested, months: 1, article: 6}
  changed: {label: {zh: 办理变更, en: Change made}, filled_by: [street, unit, district], closes: true}
  refused:
    label: {zh: 批复不同意, en: Refused}
    done: {zh: 已批复不同意，未作变更, en: "Refused, and nothing was changed"}
    fields: [reply_number, objection]
    filled_by: [street, unit, district]
    between: [requested, approved]
    closes: true
  withdrawn: {label: {zh: 撤回请示, en: Request withdrawn}, between: [requested, changed], after_return: true, closes: true}
checks:
  named: {label: {zh: 成立或分设党支部须填写新党支部全称, en: A new branch needs its name}, refuse_if: "change in (founding, split) and empty(new_name)"}
  counted: {label: {zh: 成立党支部须填写正式党员数, en: A founding needs the number of full members}, refuse_if: change == founding and empty(formal_count)}
  divided: {label: {zh: 分设党支部须选择划入的党员, en: A split needs the members who move}, refuse_if: change == split and empty(moving)}
  received: {label: {zh: 合并党支部须选择并入的党组织, en: A merger needs the organisation to merge into}, refuse_if: change == merger and empty(into)}
  proposed: {label: {zh: 调整书记须选择书记人选, en: A change of the secretary needs the person}, refuse_if: change == appointment and empty(secretary)}
lights:
  red: {if: late(days=0)}
measures:
  waiting: {label: {zh: 待批复, en: Awaiting a reply}, count: true, where: done(requested) and not done(approved) and not done(refused) and not done(withdrawn)}
  changed: {label: {zh: 已变更, en: Changed}, count: true, where: done(changed)}
papers:
  request:
    title: {zh: 请示, en: Request}
    step: requested
    decision: false
    signer: own
    heading: "关于{{request.matter}}的请示"
    addressee: "{{request.committee}}"
    paragraphs:
      - "{{reason}}"
      - {text: "根据《中国共产党支部工作条例（试行）》第六条，拟成立{{new_name}}，编入正式党员{{formal_count}}名。", if: change == founding}
      - {text: "根据《中国共产党支部工作条例（试行）》第七条，拟从{{branch}}分设{{new_name}}，将{{moving}}同志划入该支部。{{request.posts}}", if: change == split}
      - {text: "根据《中国共产党支部工作条例（试行）》第七条，拟将{{branch}}并入{{into}}，党员组织关系一并转入，原支部班子成员的职务自然免除。", if: change == merger}
      - {text: "根据《中国共产党支部工作条例（试行）》第七条，拟撤销{{branch}}，党员组织关系先行转出，班子成员的职务自然免除。", if: change == closure}
      - {text: "根据《中国共产党支部工作条例（试行）》第二十一条，拟由{{secretary}}同志任{{branch}}书记。{{request.posts}}", if: change == appointment}
      - 妥否，请批示。
    signature: "{{branch}}"
  reply:
    title: {zh: 批复, en: Reply}
    step: approved
    signer: above
    heading: "关于同意{{request.matter}}的批复"
    addressee: "{{branch}}"
    paragraphs:
      - "{{requested.day}}报来的《关于{{request.matter}}的请示》收悉。经研究，批复如下："
      - {text: "同意成立{{new_name}}。请按规定召开党员大会，选举产生支部委员会或者书记、副书记，并及时报告选举结果。", if: change == founding}
      - {text: "同意从{{branch}}分设{{new_name}}，将{{moving}}同志划入该支部。{{request.posts}}请按规定做好新支部的选举工作，并及时报告选举结果。", if: change == split}
      - {text: "同意将{{branch}}并入{{into}}，党员组织关系一并转入，原支部班子成员的职务自然免除。请做好党费、档案和印章的移交工作。", if: change == merger}
      - {text: "同意撤销{{branch}}，班子成员的职务自然免除。请先转出党员组织关系，并做好党费、档案和印章的移交工作。", if: change == closure}
      - {text: "同意{{secretary}}同志任{{branch}}书记。{{request.posts}}请做好工作交接。", if: change == appointment}
      - 此复。
    signature: "{{request.committee}}"
  refusal:
    title: {zh: 批复（不同意）, en: Reply that refuses}
    step: refused
    signer: above
    heading: "关于{{request.matter}}的批复"
    addressee: "{{branch}}"
    paragraphs:
      - "{{requested.day}}报来的《关于{{request.matter}}的请示》收悉。经研究，不同意所请事项。理由如下："
      - "{{objection}}"
      - 此复。
    signature: "{{request.committee}}"
  report:
    title: {zh: 备案报告, en: Report for the record}
    step: changed
    signer: above
    note: {zh: 附批复，报上级党委组织部门备案, en: "Send it with the reply to the district's organisation department"}
    heading: "关于{{request.matter}}的备案报告"
    addressee: "{{entry.top}}组织部"
    paragraphs:
      - {text: "{{branch}}于{{requested.day}}提出请示。经研究，我委于{{approved.day}}批复同意。", if: empty(reply_number)}
      - {text: "{{branch}}于{{requested.day}}提出请示。经研究，我委于{{approved.day}}批复同意（{{reply_number}}）。", if: not empty(reply_number)}
      - {text: "{{new_name}}已于{{changed.day}}成立，选举结果另行报备。", if: change == founding}
      - {text: "{{new_name}}已于{{changed.day}}从{{branch}}分设，{{moving}}同志划入该支部。{{request.posts}}选举结果另行报备。", if: change == split}
      - {text: "{{branch}}已于{{changed.day}}并入{{into}}，党员组织关系一并转入。", if: change == merger}
      - {text: "{{branch}}已于{{changed.day}}撤销。", if: change == closure}
      - {text: "{{secretary}}同志自{{changed.day}}起任{{branch}}书记。{{request.posts}}", if: change == appointment}
      - 特此报告，请予备案。
    signature: "{{request.committee}}"
