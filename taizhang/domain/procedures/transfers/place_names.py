"""Read the provinces, cities and counties with which the name of an organisation begins."""

import re
from collections.abc import Collection
from dataclasses import dataclass
from typing import Self

# A name may give only the level, as 市直机关工委 does. A 社区, a 超市 and 我区 are not places of the administration.
PLACE = re.compile(
    r"(?:(?!街道|社区|大学|公司).){0,10}?"
    r"(?:省|自治区|自治州|地区|(?<![超夜])市(?!场)|县|(?<=..)旗|(?<![社小园片校厂景辖本我])区)"
)
COUNTY = re.compile(r"(?<!自治)(?<!地)区$|[县旗]$")
SHORTEST_NAME = 3  # characters of a place, with the word for its level


@dataclass(frozen=True, slots=True)
class PlacedName:
    """A name such as 开封市鼓楼区委组织部, divided into its places and what follows them."""

    places: tuple[str, ...]
    rest: str

    @classmethod
    def read(cls, name: str) -> Self:
        """Divide a name."""
        places = []
        while match := PLACE.match(name):
            places.append(match[0])
            name = name[match.end() :]
        return cls(tuple(places), name)

    @property
    def cities(self) -> set[str]:
        """The cities that are named above the last place."""
        return {place[-SHORTEST_NAME:] for place in self.places[:-1] if place.endswith("市")}

    def names(self, district: "PlacedName") -> bool:
        """Check whether one of the places is a district, or only the word for its level."""
        return any(place.endswith(own) or own.endswith(place) for own in district.places[-1:] for place in self.places)

    def lies_outside(self, district: "PlacedName", local_names: Collection[str]) -> bool:
        """Check whether the places exclude a district. A zone that one of its own names has belongs to it."""
        if self.cities and district.cities and self.cities.isdisjoint(district.cities):
            return True
        if self.names(district):
            return False
        counties = (place[-SHORTEST_NAME:] for place in self.places if COUNTY.search(place))
        return any(all(county not in name for name in local_names) for county in counties)
