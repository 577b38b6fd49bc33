"""Earlier import path of taizhang.domain.switches. Do not use it in new code."""
