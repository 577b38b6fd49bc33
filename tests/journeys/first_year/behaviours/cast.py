"""The townships and branches of a larger county, each named after what it does."""

from tests.journeys.first_year.county import County

MEETING = "中共沁川县柏香镇委员会"
PLAIN = "中共沁川县崇义镇委员会"
SLOW = "中共沁川县紫陵镇委员会"
DECEIVED = "中共沁川县木楼镇委员会"
# Each of these six has one diligent branch, and one that does next to nothing.
CAREFUL = "中共沁川县西向镇委员会"
CARELESS = "中共沁川县山王镇委员会"
OVERTURNED = "中共沁川县王召乡委员会"
ANSWERING = "中共沁川县常平乡委员会"
LENIENT = "中共沁川县王曲乡委员会"
MERGING = "中共沁川县西万镇委员会"

DILIGENT = "安乐村党支部"
VISITED = "白杨村党支部"
ORDINARY_HEARD = "长兴村党支部"
USING_MODULES = "东湖村党支部"
ORDINARY = "枫林村党支部"
ORDINARY_PRAISED = "高桥村党支部"
PAPER = "河湾村党支部"
BACK_FILLING = "金沙村党支部"
IDLE = "康瑞村党支部"
ATTENDING_80 = "柳园村党支部"
ATTENDING_94 = "梅岭村党支部"
ALL_PRESENT = "南坡村党支部"
REMEDYING = "平泰村党支部"
IGNORING = "青石村党支部"
UNGRADED = "仁和村党支部"
PLACEHOLDING = "松岗村党支部"
ONE_LINE = "桃源村党支部"
KEPT_WAITING = "万福村党支部"
TICKING_RETURNED = "溪口村党支部"
TICKING_APPROVED = "杨庄村党支部"
TICKING_OVERTURNED = "张寨村党支部"
TICKING_ANSWERED = "北岭村党支部"
EXCUSED = "曹集村党支部"
CAUGHT = "李洼村党支部"
MERGED = "马坡村党支部"
SPARED = "宁郭村党支部"
FLOODED = "沙湾村党支部"
EXEMPTING = "田庄村党支部"
SICK_LEAVE = "魏村党支部"
ILL_SECRETARY = "新店村党支部"
MISSING_OCTOBER = "袁屯村党支部"
REFORMED = "赵寨村党支部"
TICKING = (TICKING_RETURNED, TICKING_APPROVED, TICKING_OVERTURNED, TICKING_ANSWERED)
NEIGHBOURS = {
    CAREFUL: "大营村党支部",
    CARELESS: "范庄村党支部",
    OVERTURNED: "古城村党支部",
    ANSWERING: "韩楼村党支部",
    LENIENT: "江店村党支部",
    MERGING: "孔村党支部",
}
BRANCHES_BELOW = {
    MEETING: (DILIGENT, VISITED, ORDINARY_HEARD, USING_MODULES, FLOODED),
    PLAIN: (
        *(ORDINARY, ORDINARY_PRAISED, PAPER, BACK_FILLING, IDLE, ATTENDING_80, ATTENDING_94, ALL_PRESENT),
        *(REMEDYING, IGNORING, UNGRADED, PLACEHOLDING, ONE_LINE),
        *(EXEMPTING, SICK_LEAVE, ILL_SECRETARY, MISSING_OCTOBER, REFORMED),
    ),
    SLOW: (KEPT_WAITING,),
    CAREFUL: (NEIGHBOURS[CAREFUL], TICKING_RETURNED),
    CARELESS: (NEIGHBOURS[CARELESS], TICKING_APPROVED),
    OVERTURNED: (NEIGHBOURS[OVERTURNED], TICKING_OVERTURNED),
    ANSWERING: (NEIGHBOURS[ANSWERING], TICKING_ANSWERED),
    LENIENT: (NEIGHBOURS[LENIENT], EXCUSED, SPARED),
    MERGING: (NEIGHBOURS[MERGING], MERGED),
    DECEIVED: (CAUGHT,),
}
CLERKS = ("何雪松", "罗建平", "梁爱民", "宋文斌", "谢玉珍", "曾庆山", "彭秋月", "董立群", "袁海涛", "潘丽华")
LARGE_COUNTY = County(
    branches={branch: township for township, branches in BRANCHES_BELOW.items() for branch in branches},
    clerks=dict(zip(BRANCHES_BELOW, CLERKS, strict=True)),
    schemes=("季度考核办法", "年度考核办法"),
)
