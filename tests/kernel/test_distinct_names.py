"""An organisation is called by the shortest name that no other one has."""

from taizhang.kernel.text.distinct_names import NamedPlace, choose_distinct_names


def places(*rows: str) -> list[NamedPlace]:
    """Each row is an organisation, its path, its short name and its full name."""
    return [NamedPlace(*row.split("|")) for row in rows]


def test_only_namesakes_get_the_name_of_the_place_above():
    tree = places(
        "a|/a/|陇海路社区|中共陇海路社区委员会",
        "b|/b/|淮河社区|中共淮河社区委员会",
        "a3|/a/3/|第三支部|中共陇海路社区第三支部委员会",
        "b3|/b/3/|第三支部|中共淮河社区第三支部委员会",
        "b4|/b/4/|第四支部|中共淮河社区第四支部委员会",
    )
    assert choose_distinct_names(tree) == {"/a/3/": "陇海路社区第三支部", "/b/3/": "淮河社区第三支部"}


def test_namesakes_below_namesakes_are_named_from_further_up():
    tree = places(
        "e|/e/|East|East Street",
        "w|/w/|West|West Street",
        "eh|/e/h/|Hill|Hill community in the east",
        "wh|/w/h/|Hill|Hill community in the west",
        "e1|/e/h/1/|First|First branch of Hill in the east",
        "w1|/w/h/1/|First|Hilltop",
    )
    names = choose_distinct_names(tree)
    assert (names["/e/h/1/"], names["/w/h/1/"], names["/e/h/"]) == ("East Hill First", "Hilltop", "East Hill")


def test_a_reader_who_sees_nothing_above_gets_the_full_names():
    tree = places("a|/a/1/|一支部|甲社区一支部", "b|/b/1/|一支部|乙社区一支部")
    assert choose_distinct_names(tree) == {"/a/1/": "甲社区一支部", "/b/1/": "乙社区一支部"}


def test_an_organisation_that_moved_is_not_its_own_namesake():
    assert choose_distinct_names(places("x|/a/x/|园区支部|园区支部", "x|/b/x/|园区支部|园区支部")) == {}
