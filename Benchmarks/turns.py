"""Runs a benchmark on this checkout's product and on the last release's, in turns."""

import statistics
from collections import defaultdict
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Optional

from figures import MAX_ROUNDS, Comparison, Figure, Verdict, compare
from subjects import Subject


@dataclass(frozen=True)
class Benchmark:
    name: str
    #: Measures one round. It starts its own servers, because two processes of one program can differ for good.
    measure: Callable[[Subject], Iterable[Figure]]
    #: More rounds follow only while a floor is undecided.
    rounds: int = 1


@dataclass(frozen=True)
class Result:
    #: Its value is the median of the rounds.
    figure: Figure
    comparison: Optional[Comparison]


def run_in_turns(benchmark: Benchmark, current: Subject, release: Optional[Subject]) -> list[Result]:
    figures: dict[str, list[Figure]] = defaultdict(list)
    ratios: dict[str, list[float]] = defaultdict(list)
    for number in range(MAX_ROUNDS):
        # The order alternates, so that a machine that gets faster or slower favours neither side.
        theirs = list(benchmark.measure(release)) if release and ratios and number % 2 else []
        ours = list(benchmark.measure(current))
        for figure in ours:
            figures[figure.name].append(figure)
        if release and (with_floor := [figure for figure in ours if figure.has_floor]):
            by_name = {figure.name: figure for figure in theirs or benchmark.measure(release)}
            for figure in with_floor:
                ratios[figure.name].append(figure.times_worse_than(by_name[figure.name]))
        is_undecided = any(compare(each).verdict is Verdict.UNDECIDED for each in ratios.values())
        if number + 1 >= current.rounds(benchmark.rounds) and not is_undecided:
            break
    return [Result(_median(each), compare(ratios[name]) if name in ratios else None) for name, each in figures.items()]


def _median(rounds: list[Figure]) -> Figure:
    return replace(rounds[0], value=statistics.median(figure.value for figure in rounds))
