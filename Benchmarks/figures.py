"""What a benchmark measures, and the rules that judge it against its goal and against the last release."""

import math
import statistics
from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum
from typing import Optional

#: A figure may be this many times worse than the last release's, even on a machine without noise.
TOLERANCE = 1.1
#: A good mean does not count while the rounds differ so much that the figure could be this many times worse.
_LARGE_SLOWDOWN = 1.3
#: The 99.9th percentile of Student's t distribution, by the number of rounds. It is that high because a run judges
#: dozens of figures, each after every round, and none of them should fail by chance.
_STUDENT_T = {3: 22.33, 4: 10.21, 5: 7.17, 6: 5.89, 7: 5.21, 8: 4.79, 9: 4.50, 10: 4.30}
MAX_ROUNDS = max(_STUDENT_T)


@dataclass(frozen=True)
class Figure:
    name: str
    value: float
    unit: str
    is_lower_better: bool
    goal: Optional[float]
    #: Whether the figure is compared with the last release's.
    has_floor: bool
    #: In that comparison, smaller values count as this one.
    negligible: float = 0

    def meets_goal(self) -> bool:
        return self.goal is None or (self.value <= self.goal if self.is_lower_better else self.value >= self.goal)

    def times_worse_than(self, other: "Figure") -> float:
        ratio = max(self.value, self.negligible) / max(other.value, self.negligible)
        return ratio if self.is_lower_better else 1 / ratio


def cost(name: str, value: float, unit: str, at_most: Optional[float] = None, negligible: float = 0) -> Figure:
    """A time or an amount of memory. It has a floor."""
    return Figure(name, value, unit, is_lower_better=True, goal=at_most, has_floor=True, negligible=negligible)


def per_second(name: str, value: float, at_least: Optional[float] = None) -> Figure:
    """A rate. It has a floor."""
    return Figure(name, value, "/s", is_lower_better=False, goal=at_least, has_floor=True)


def without_floor(
    name: str, value: float, unit: str = "", at_most: Optional[float] = None, at_least: Optional[float] = None
) -> Figure:
    """A peer's figure, or a ratio or difference of two figures, which also gets worse when one of the two improves."""
    goal = at_least if at_most is None else at_most
    return Figure(name, value, unit, is_lower_better=at_most is not None, goal=goal, has_floor=False)


class Verdict(Enum):
    KEPT = "kept"
    #: The rounds are too few or too noisy for either of the other verdicts.
    UNDECIDED = "UNDECIDED"
    BEHIND = "BEHIND THE FLOOR"


@dataclass(frozen=True)
class Comparison:
    verdict: Verdict
    #: The geometric mean of the rounds. Above 1, the figure is worse than the last release's.
    times_worse: float
    #: The most that the tolerance and the noise explain. It is infinite until enough rounds have shown the noise.
    floor: float


def compare(ratios: Sequence[float]) -> Comparison:
    """Judges a figure by how many times worse than the last release's it was in each round."""
    logarithms, rounds = [math.log(ratio) for ratio in ratios], len(ratios)
    times_worse = math.exp(statistics.mean(logarithms))
    standard_error = statistics.stdev(logarithms) / math.sqrt(rounds) if rounds > 1 else 0
    floor = TOLERANCE * math.exp(_STUDENT_T[rounds] * standard_error) if rounds in _STUDENT_T else math.inf
    if times_worse > floor:
        return Comparison(Verdict.BEHIND, times_worse, floor)
    could_hide_slowdown = times_worse * math.exp(2 * standard_error) > _LARGE_SLOWDOWN
    is_kept = times_worse <= TOLERANCE and not could_hide_slowdown
    return Comparison(Verdict.KEPT if is_kept else Verdict.UNDECIDED, times_worse, floor)
