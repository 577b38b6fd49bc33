"""Earlier import path of taizhang.domain.registers.papers."""
