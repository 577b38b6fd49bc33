"""Earlier import path of taizhang.domain.switches."""
