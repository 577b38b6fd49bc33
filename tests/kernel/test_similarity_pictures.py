"""A picture is known again when it was saved anew; another one, or an empty sheet, is not."""

from random import Random

from taizhang.kernel.text.similarity import BLANK, SIDE, fingerprint, fingerprint_distance, picture_similarity


def scene(seed: int) -> list[int]:
    """Greys of a few broad patches of light and dark."""
    random = Random(seed)
    greys = [128] * SIDE * SIDE
    for _patch in range(12):
        left, top, wide, light = (random.randrange(*limits) for limits in ((0, 28), (0, 28), (4, 14), (-60, 60)))
        for row in range(top, min(SIDE, top + wide)):
            for column in range(left, min(SIDE, left + wide)):
                greys[row * SIDE + column] += light
    return [max(0, min(255, grey)) for grey in greys]


def saved_anew(greys: list[int], seed: int) -> list[int]:
    """Paler, and a little off at every point."""
    random = Random(seed)
    return [40 + grey * 7 // 10 + random.randrange(-3, 4) for grey in greys]


def test_a_picture_saved_anew_keeps_its_bits_and_another_does_not():
    scenes = [scene(seed) for seed in range(12)]
    for place, one in enumerate(scenes):
        again = saved_anew(one, place)
        assert fingerprint_distance(fingerprint(one), fingerprint(again)) <= 8
        assert picture_similarity(one, again) > 0.97
        for other in scenes[:place]:
            assert fingerprint_distance(fingerprint(one), fingerprint(other)) > 8
            assert picture_similarity(one, other) < 0.9


def test_an_empty_sheet_has_no_bits_so_that_no_two_are_taken_for_one():
    assert fingerprint([250] * SIDE * SIDE) == BLANK
    assert picture_similarity([250] * 16, [10] * 16) == 0.0


def test_the_bits_fit_a_signed_number_of_eight_bytes():
    assert all(-(1 << 63) <= fingerprint(scene(seed)) < 1 << 63 for seed in range(40))
    assert any(fingerprint(scene(seed)) < 0 for seed in range(40))
    assert fingerprint_distance(-1, 0) == 64
