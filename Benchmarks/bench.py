"""Runs the benchmarks, and exits with 1 if a figure is worse than the last release's by more than noise explains.

docs/contributing/benchmarks.md describes the method.
"""

import argparse
import sys
import time
from dataclasses import replace

import copies
import defaults
import firing
import followers
import handlers
import indexes
import moto_peer
import moves
import peers
import prompts
import proxy
import record
import redirects
import run
import search
import sweep
from figures import Verdict
from subjects import REPOSITORY, Subject, last_release, program_under_test
from turns import Benchmark, Result, run_in_turns

#: In the order of docs/reference/performance.md.
BENCHMARKS = [
    Benchmark("start", run.measure_start, rounds=3),
    Benchmark("suite", peers.measure_suite, rounds=5),
    Benchmark("worlds", run.measure_worlds, rounds=3),
    Benchmark("receivers", firing.measure_python_receivers, rounds=3),
    Benchmark("python", handlers.measure_python, rounds=3),
    Benchmark("node", handlers.measure_node, rounds=3),
    Benchmark("go", handlers.measure_go, rounds=3),
    Benchmark("swift", handlers.measure_swift, rounds=3),
    Benchmark("sink", handlers.measure_sink, rounds=3),
    Benchmark("followers", followers.measure, rounds=3),
    Benchmark("day", firing.measure_day),
    Benchmark("sweep", sweep.measure),
    Benchmark("cold", peers.measure_cold, rounds=5),
    Benchmark("wiremock", peers.measure_wiremock),
    Benchmark("moto", moto_peer.measure),
    Benchmark("rates", run.measure_rates, rounds=3),
    Benchmark("features", record.measure_features, rounds=5),
    Benchmark("used-quota", defaults.measure_used_quota, rounds=3),
    Benchmark("stored-world", defaults.measure_stored_world, rounds=3),
    Benchmark("long-list", run.measure_long_list),
    Benchmark("indexes", indexes.measure),
    Benchmark("idle-jobs", firing.measure_idle_jobs),
    Benchmark("deliveries", firing.measure_deliveries),
    Benchmark("copies", copies.measure, rounds=3),
    Benchmark("moves", moves.measure),
    Benchmark("prompts", prompts.measure),
    Benchmark("proxy", proxy.measure),
    Benchmark("search", search.measure),
    Benchmark("redirects", redirects.measure),
    Benchmark("many-worlds", run.measure_many_worlds),
    Benchmark("log-memory", record.measure_memory),
    Benchmark("idle", firing.measure_idle_server),
]


def names_of(benchmark: Benchmark) -> set[str]:
    """A benchmark is selected by its own name or by that of its script."""
    return {benchmark.name, benchmark.measure.__module__}


def line(result: Result) -> str:
    figure, comparison = result.figure, result.comparison
    notes = []
    if figure.goal is not None:
        bound = "at most" if figure.is_lower_better else "at least"
        notes.append(f"goal {bound} {figure.goal:g}: {'met' if figure.meets_goal() else 'missed'}")
    if comparison:
        floor = "" if comparison.verdict is Verdict.KEPT else f", floor {comparison.floor:.2f}"
        notes.append(f"{comparison.times_worse:.2f} of the release's cost{floor}: {comparison.verdict.value}")
    value = f"{figure.value:,.0f}" if figure.value >= 100 else f"{figure.value:.2f}"
    return f"  {figure.name:<72} {value:>8} {figure.unit:<3}  {'; '.join(notes)}".rstrip()


def parse_arguments() -> argparse.Namespace:
    known = sorted({name for benchmark in BENCHMARKS for name in names_of(benchmark)})
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"run only these: {', '.join(known)}")
    parser.add_argument("--no-floors", action="store_true", help="print the figures without measuring the last release")
    parser.add_argument("--rounds", type=int, metavar="N", help="stop after N rounds, unless a floor is undecided")
    parser.add_argument("--scale", type=float, default=1, help="do this share of the work, to try the scripts")
    options = parser.parse_args()
    if unknown := [name for name in options.names if name not in known]:
        parser.error(f"there is no benchmark {unknown[0]}: expected one of {', '.join(known)}")
    if not 0 < options.scale <= 1 or (options.rounds is not None and options.rounds < 1):
        parser.error("--scale must be above 0 and at most 1, and --rounds at least 1")
    return options


def main() -> int:
    options = parse_arguments()
    current = Subject(program_under_test(), REPOSITORY / "python", scale=options.scale, max_rounds=options.rounds)
    print(f"Measuring {current.program}")
    release = None
    if not options.no_floors:
        last = last_release()
        release = replace(current, program=last.program, package=last.package, is_release=True)
        print(f"in turns with release {last.version}, {last.program}")
    if options.scale < 1:
        print("With --scale, the work is smaller than the rows' names say, and the goals do not apply.")

    results = []
    for benchmark in BENCHMARKS:
        if not options.names or names_of(benchmark) & set(options.names):
            started = time.perf_counter()
            measured = run_in_turns(benchmark, current, release)
            print(f"{benchmark.name} ({time.perf_counter() - started:.0f} s)")
            print(*map(line, measured), sep="\n", flush=True)
            results += measured

    verdicts = [result.comparison.verdict for result in results if result.comparison]
    if verdicts:
        kept, undecided, behind = (verdicts.count(each) for each in (Verdict.KEPT, Verdict.UNDECIDED, Verdict.BEHIND))
        print(f"Floors: {kept} kept, {undecided} undecided because of noise, {behind} behind")
    return int(Verdict.BEHIND in verdicts)


if __name__ == "__main__":
    sys.exit(main())
