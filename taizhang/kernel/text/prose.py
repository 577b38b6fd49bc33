"""Check an office's document against the rules that limit the burden on the grassroots.

The Rules on rectifying formalism and relieving the grassroots (2024) limit its length. A document on one piece of work
has at most 4000 characters, and one on the whole of the work 5000. It may not ask for reports on its implementation, or
for supporting documents.

The Measures on government mobile apps (Guobanhan [2026] No. 12), art. 2, forbid arbitrary forms and numbers, clocking
in, forced likes or installations, and photos as proof.
"""

import re
import unicodedata
from dataclasses import dataclass
from math import ceil

from taizhang.kernel.errors import N_
from taizhang.kernel.text.characters import strip_hidden_characters
from taizhang.kernel.text.demand import BurdensomeDemand

PER_MINUTE = 300  # The characters that an adult reads in a minute with understanding.
BEFORE = 10  # How many characters before a demand are searched for a negation.
_RELIEF = N_("Rules on rectifying formalism and relieving the grassroots (2024)")
_APPS = N_("Measures on government mobile apps (Guobanhan [2026] No. 12), art. 2")
_NOT = re.compile(r"(?:不|无需|无须|毋|勿|免于|免予|禁止|严禁|杜绝|取消)[^。；！？]{0,6}$")
_GAP = r"[^。；！？，,;]"  # Any character within the same clause.
_DONE = rf"(?:贯彻|落实|执行|传达|学习|整改|推进|开展|完成){_GAP}{{0,10}}情况"
_SEND = r"(?:报送|上报|呈报|反馈|填报|报至|报到|报(?!告会|告厅|名|纸|刊|考|销))"
DEMANDS = (
    BurdensomeDemand(
        "report",
        N_("A document must not ask for reports on how it was carried out."),
        _RELIEF,
        True,
        re.compile(
            rf"{_SEND}{_GAP}{{0,12}}{_DONE}|{_DONE}{_GAP}{{0,14}}{_SEND}|{_DONE}{_GAP}{{0,12}}书面报告"
            rf"|(?:书面|专题)报告{_GAP}{{0,12}}{_DONE}"
        ),
    ),
    BurdensomeDemand(
        "documents",
        N_("A document must not require supporting documents."),
        _RELIEF,
        True,
        re.compile(rf"(?:制定|出台|印发|制发){_GAP}{{0,10}}配套(?:文件|方案|细则|办法|措施|制度)"),
    ),
    BurdensomeDemand(
        "pictures",
        N_("Do not require photos, videos or screenshots as proof."),
        _APPS,
        True,
        re.compile(
            rf"(?:上传|报送|上报|提交|发送|提供){_GAP}{{0,10}}(?:照片|图片|影像|视频|截图)"
            rf"|(?:照片|图片|影像|视频|截图){_GAP}{{0,10}}(?:上传|报送|上报|提交|发送|发至|发到)|拍照留痕"
        ),
    ),
    BurdensomeDemand(
        "use",
        N_("Do not force anyone to clock in, install, log in, like, vote or forward. Do not rank by points."),
        _APPS,
        True,
        re.compile(
            rf"(?:每日|每天|必须|务必|确保|要求|组织|全员){_GAP}{{0,12}}"
            r"(?:打卡|签到率|点赞|转发|投票|下载安装|安装率|登录率|在线时长)|积分排名"
        ),
    ),
    BurdensomeDemand(
        "often",
        N_(
            "Daily, weekly and nil reports are arbitrary demands for figures. The system already counts what is "
            "recorded."
        ),
        _APPS,
        False,
        re.compile(rf"零报告|日报告|日报制|周报制|(?:每日|每天|每周){_GAP}{{0,8}}(?:报送|上报|填报|反馈)"),
    ),
    BurdensomeDemand(
        "at-once",
        N_("Urgent requests disrupt grassroots work. Give a date that leaves enough time."),
        _APPS,
        False,
        re.compile(rf"(?:立即|即刻|马上|当日|今日|今天|下班前|两小时内){_GAP}{{0,8}}(?:报送|上报|填报|反馈|回复)"),
    ),
    BurdensomeDemand(
        "table",
        N_("If you need a table filled in, use the register of forms. Existing data is filled in automatically."),
        _APPS,
        False,
        re.compile(rf"(?:填写|填报|报送|上报){_GAP}{{0,12}}(?:统计表|汇总表|登记表|台账|表格|报表|附表)"),
    ),
)


@dataclass(frozen=True, slots=True)
class Passage:
    """A passage of a document, quoted as written, that makes a burdensome `demand` of lower organisations."""

    demand: BurdensomeDemand
    words: str


def count_characters(text: str) -> int:
    """Count the characters of a text, without the spaces."""
    return sum(not character.isspace() for character in strip_hidden_characters(text))


def reading_minutes(text: str) -> int:
    """Return the minutes one person needs to read a text, at least one."""
    return max(1, ceil(count_characters(text) / PER_MINUTE))


def find_demands(text: str) -> list[Passage]:
    """Find the first passage of `text` for each kind of demand that the rules oppose. Negated demands are ignored."""
    plain = "".join(unicodedata.normalize("NFKC", strip_hidden_characters(text)).split())
    passages = (_first(demand, plain) for demand in DEMANDS)
    return [passage for passage in passages if passage is not None]


def _first(demand: BurdensomeDemand, plain: str) -> Passage | None:
    for match in demand.pattern.finditer(plain):
        if _NOT.search(plain[max(0, match.start() - BEFORE) : match.start()]) is None:
            return Passage(demand, match[0])
    return None
