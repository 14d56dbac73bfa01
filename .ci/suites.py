"""Runs test suites side by side, in the given order, and ends with a table of their results.

A suite is a make target that writes JUnit files to RESULTS/NAME. Its output goes to a log in that folder, and is
printed only if the suite fails.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

OUTCOMES = ("passed", "failed", "skipped")


@dataclass
class Result:
    name: str
    counts: "Counter[str]"
    seconds: float


def read_cases(folder: Path) -> Iterator[tuple[str, str]]:
    """The name and the outcome of each test in a suite's JUnit files."""
    for file in sorted(folder.glob("*.xml")):
        try:
            cases = ElementTree.parse(file).iter("testcase")
        except ElementTree.ParseError:  # A runner that crashes leaves half a file.
            yield f"the tests crashed or were killed; see the end of {folder / 'output.log'}", "failed"
            continue
        for case in cases:
            name = ".".join(filter(None, [case.get("classname"), case.get("name")]))
            tags = {child.tag for child in case}
            yield name, "failed" if tags & {"failure", "error"} else "skipped" if "skipped" in tags else "passed"


def say(text: str) -> None:
    print(f"{text}\n", end="", flush=True)  # One write, so that the lines of two suites do not mix.


def describe(counts: "Counter[str]") -> str:
    return ", ".join(f"{counts[outcome]} {outcome}" for outcome in OUTCOMES)


def run(name: str, results: Path, variables: list[str]) -> Result:
    folder = results / name
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    say(f"{name}: started")
    log, start = folder / "output.log", time.monotonic()
    with log.open("wb") as output:
        command = ["make", "--no-print-directory", name, *variables]
        # The options of the make that started this script, such as its number of jobs, are not meant for a suite.
        environment = {**os.environ, "MAKEFLAGS": ""}
        code = subprocess.call(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=output)
    result = Result(name, Counter(outcome for _, outcome in read_cases(folder)), time.monotonic() - start)
    if result.counts["failed"]:
        problem = f"{result.counts['failed']} of its tests failed"
    elif code or not result.counts.total():
        problem = "its command failed" if code else "it ran no test"
        result.counts["failed"] = 1
    else:
        say(f"{name}: finished in {result.seconds:.0f} s")
        return result
    say(f"{log.read_text(errors='replace')}\n{name}: FAILED, because {problem}. The output above is in {log}.")
    return result


def run_and_save(name: str, results: Path, variables: list[str]) -> Result:
    result = run(name, results, variables)
    (results / name / "result.json").write_text(json.dumps([result.counts, result.seconds]))
    return result


def load(name: str, results: Path) -> Result:
    try:
        counts, seconds = json.loads((results / name / "result.json").read_text())
    except FileNotFoundError:
        say(f"{name}: FAILED, because it did not run.")
        return Result(name, Counter(failed=1), 0)
    return Result(name, Counter(counts), seconds)


def table(results: list[Result]) -> str:
    rows: list[tuple[str, ...]] = [("suite", *OUTCOMES, "seconds")]
    rows += [(each.name, *(str(each.counts[key]) for key in OUTCOMES), f"{each.seconds:.0f}") for each in results]
    width = max(len(row[0]) for row in rows)
    return "\n".join(name.ljust(width) + "".join(cell.rjust(9) for cell in cells) for name, *cells in rows)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--jobs", type=int, default=os.cpu_count(), help="how many suites run at once")
    parser.add_argument("--results", type=Path, required=True, help="the folder of the JUnit files and logs")
    parser.add_argument("--set", action="append", default=[], metavar="NAME=VALUE", help="a variable for make")
    parser.add_argument("--earlier", default="", metavar="NAMES", help="suites whose last results count too")
    parser.add_argument("suites", nargs="+")
    options = parser.parse_args()
    start = time.monotonic()
    results = [load(name, options.results) for name in options.earlier.split()]
    with ThreadPoolExecutor(options.jobs) as pool:
        results += pool.map(lambda name: run_and_save(name, options.results, options.set), options.suites)
    for result in results:
        for case, outcome in read_cases(options.results / result.name):
            if outcome == "failed":
                say(f"FAILED in {result.name}: {case}")
    total: Counter[str] = sum((each.counts for each in results), Counter())
    say(f"\n{table(results)}\n\nThe suites took {time.monotonic() - start:.0f} s. Their logs are in {options.results}.")
    say(describe(total))
    return 1 if total["failed"] else 0


if __name__ == "__main__":
    sys.exit(main())
