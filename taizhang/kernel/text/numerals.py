"""Write numbers in Chinese numerals."""


def chinese_number(number: int) -> str:
    """Write a number as headings and lists count: 十, 十二, 三十."""
    from cn2an import an2cn

    return str(an2cn(number))
