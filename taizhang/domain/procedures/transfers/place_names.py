"""Read the provinces, cities and counties with which the name of an organisation begins."""

import re
from collections.abc import Collection
from dataclasses import dataclass
from typing import Self

# A name may give only the level, as 市直机关工委 does. 社区, 超市 and 我区 are not administrative divisions.
PLACE = re.compile(
    r"(?:(?!街道|社区|大学|公司).){0,10}?"
    r"(?:省|自治区|自治州|地区|(?<![超夜])市(?!场)|县|(?<=..)旗|(?<![社小园片校厂景辖本我])区)"
)
COUNTY = re.compile(r"(?<!自治)(?<!地)区$|[县旗]$")
SHORTEST_NAME = 3  # The fewest characters in the name of a division, including the word for its level.


@dataclass(frozen=True, slots=True)
class PlacedName:
    """An organisation's name such as 开封市鼓楼区委组织部, split into its leading administrative divisions and the
    rest.
    """

    places: tuple[str, ...]
    rest: str

    @classmethod
    def read(cls, name: str) -> Self:
        """Split `name` into its leading provinces, cities and counties, and the rest."""
        places = []
        while match := PLACE.match(name):
            places.append(match[0])
            name = name[match.end() :]
        return cls(tuple(places), name)

    @property
    def cities(self) -> set[str]:
        """The cities among the name's administrative divisions, not counting the last division."""
        return {place[-SHORTEST_NAME:] for place in self.places[:-1] if place.endswith("市")}

    def names(self, district: PlacedName) -> bool:
        """Check whether one of the administrative divisions in the name is `district`.

        It may be written in full, or as only the word for its level.
        """
        return any(place.endswith(own) or own.endswith(place) for own in district.places[-1:] for place in self.places)

    def lies_outside(self, district: PlacedName, local_names: Collection[str]) -> bool:
        """Check whether the name's divisions place the organisation outside `district`.

        A county or zone that occurs in one of `local_names` counts as part of the district.
        """
        if self.cities and district.cities and self.cities.isdisjoint(district.cities):
            return True
        if self.names(district):
            return False
        counties = (place[-SHORTEST_NAME:] for place in self.places if COUNTY.search(place))
        return any(all(county not in name for name in local_names) for county in counties)
