"""The rules by which `make bench` and `make soak` pass or fail. The figures are made up, so nothing here is timed."""

import random
import subprocess
import sys
from itertools import cycle
from pathlib import Path

import pytest
from support.checkout import ROOT

with pytest.MonkeyPatch.context() as patch:
    patch.setattr(sys, "path", [str(ROOT / "Benchmarks"), *sys.path])
    from figures import MAX_ROUNDS, Verdict, compare, cost, per_second, without_floor
    from leaks import is_leak
    from subjects import RELEASE_VARIABLE, Subject, last_release
    from turns import Benchmark, run_in_turns

CURRENT, RELEASE = Subject("current", Path()), Subject("release", Path(), is_release=True)


@pytest.mark.parametrize(
    "ratios, verdict",
    [
        ([1.0], Verdict.KEPT),
        ([0.5], Verdict.KEPT),
        ([1.09, 1.09, 1.09], Verdict.KEPT),
        ([1.1, 0.9], Verdict.KEPT),
        ([2.0, 0.5], Verdict.UNDECIDED),
        ([3.0], Verdict.UNDECIDED),
        ([3.0, 3.0], Verdict.UNDECIDED),
        ([1.12, 1.12, 1.12], Verdict.BEHIND),
        ([1.0, 1.0, 1.0, 4.0], Verdict.UNDECIDED),
        ([1.28, 1.32] * 2, Verdict.BEHIND),
        ([0.9, 1.9] * 5, Verdict.UNDECIDED),
        ([1.8, 3.8] * 5, Verdict.BEHIND),
    ],
)
def test_a_slowdown_fails_only_beyond_the_tolerance_and_the_noise(ratios, verdict):
    assert compare(ratios).verdict is verdict


@pytest.mark.parametrize(
    "ours, theirs, times_worse",
    [
        (cost("time", 30, "ms"), cost("time", 10, "ms"), 3),
        (per_second("rate", 100), per_second("rate", 400), 4),
        (per_second("rate", 400), per_second("rate", 100), 0.25),
        (cost("idle", 0.3, "%", negligible=1), cost("idle", 0, "%", negligible=1), 1),
        (cost("idle", 50, "%", negligible=1), cost("idle", 0, "%", negligible=1), 50),
    ],
)
def test_a_higher_cost_and_a_lower_rate_are_worse(ours, theirs, times_worse):
    assert ours.times_worse_than(theirs) == times_worse


@pytest.mark.parametrize(
    "figure, is_met",
    [
        (cost("time", 35, "ms", at_most=35), True),
        (cost("time", 36, "ms", at_most=35), False),
        (per_second("rate", 999, at_least=1000), False),
        (without_floor("ratio", 0.9, at_most=0.85), False),
        (without_floor("ratio", 0.9, at_least=0.85), True),
    ],
)
def test_goals(figure, is_met):
    assert figure.meets_goal() is is_met


def turns(ours, theirs, rounds=1, release=RELEASE, kind=cost):
    """Returns who was measured in which order, as C and R, and the result."""
    values, order = {CURRENT: cycle(ours), RELEASE: cycle(theirs)}, []

    def measure(subject):
        order.append(subject.program[0].upper())
        yield kind("time", next(values[subject]), "ms", at_most=1)

    (result,) = run_in_turns(Benchmark("made-up", measure, rounds), CURRENT, release)
    return "".join(order), result


@pytest.mark.parametrize(
    "ours, rounds, order, verdict",
    [
        ([10], 1, "CR", Verdict.KEPT),
        ([10], 4, "CRRCCRRC", Verdict.KEPT),
        ([11.5, 9.5], 1, "CRRC", Verdict.KEPT),
        ([15], 1, "CRRCCR", Verdict.BEHIND),
        ([20, 8], 1, "CRRC" * (MAX_ROUNDS // 2), Verdict.UNDECIDED),
    ],
)
def test_the_sides_take_turns_until_the_floor_is_decided(ours, rounds, order, verdict):
    """Each of these misses its goal, which has no part in the verdict."""
    measured, result = turns(ours, [10], rounds)
    assert (measured, result.comparison.verdict) == (order, verdict)


@pytest.mark.parametrize("options", [{"release": None}, {"kind": without_floor}])
def test_without_a_floor_the_release_is_not_measured(options):
    order, result = turns([5, 70, 6], [1], rounds=3, **options)
    assert (order, result.figure.value, result.comparison) == ("CCC", 6, None)


@pytest.mark.parametrize("noise, slowdown, failures", [(0.03, 1, 0), (0.2, 1, 0), (0.03, 1.3, 40), (0.1, 2, 40)])
def test_forty_noisy_figures(noise, slowdown, failures):
    numbers = random.Random(1)

    def times(mean):
        return [mean * numbers.lognormvariate(0, noise) for _ in range(MAX_ROUNDS)]

    verdicts = [turns(times(slowdown), times(1))[1].comparison.verdict for _ in range(40)]
    assert verdicts.count(Verdict.BEHIND) == failures


@pytest.mark.parametrize(
    "mebibytes, expected",
    [
        ([200] * 6, False),
        ([200, 196, 204, 199, 208, 203], False),
        ([300, 280, 250, 230, 230, 230], False),
        ([200, 200, 200, 200, 200, 200, 200, 200, 400], False),
        ([200, 204, 208, 212, 216, 220], True),
        ([200, 200, 200, 200, 230, 260], True),
        ([200, 400, 200, 210, 220, 230, 240, 250, 260], True),
    ],
)
def test_a_leak_is_growth_beyond_the_noise(mebibytes, expected):
    assert is_leak(mebibytes) is expected


MAKEFILE = """
build:
	echo built >>builds.log && mkdir -p .build/release && install program .build/release/scheduler0-mock
"""


@pytest.fixture
def repository(tmp_path, monkeypatch):
    """A repository whose only commit is the release 0.10.0."""

    def git(*arguments):
        options = ["-c", "user.name=test", "-c", "user.email=test@example.invalid", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *options, *arguments], cwd=tmp_path, text=True).strip()

    monkeypatch.delenv(RELEASE_VARIABLE, raising=False)
    (tmp_path / "Makefile").write_text(MAKEFILE)
    (tmp_path / "program").write_text("#!/bin/sh\necho 0.10.0\n")
    (tmp_path / "program").chmod(0o755)
    git("init", "--quiet")
    git("add", ".")
    git("commit", "--quiet", "--message=Release")
    for commit, version in [("fffffff", "0.9.0"), (git("rev-parse", "--short", "HEAD"), "0.10.0")]:
        add_release(tmp_path, commit, version)
    return tmp_path


def add_release(repository, commit, version):
    (repository / "Fixtures/releases" / commit).mkdir(parents=True)
    (repository / "Fixtures/releases" / commit / "version.txt").write_text(version + "\n")


def test_the_newest_release_is_built_once(repository):
    release = last_release(repository)
    assert (release.version, last_release(repository)) == ("0.10.0", release)
    assert (release.package.parent / "builds.log").read_text() == "built\n"


def test_a_named_program_is_not_built_but_must_be_that_release(repository, monkeypatch):
    monkeypatch.setenv(RELEASE_VARIABLE, str(repository / "program"))
    release = last_release(repository)
    assert release.program == str(repository / "program")
    assert not (release.package.parent / "builds.log").exists()
    (repository / "program").write_text("#!/bin/sh\necho 0.11.0\n")
    with pytest.raises(SystemExit, match="has the version '0.11.0', but the last release is 0.10.0"):
        last_release(repository)


def test_a_clone_without_the_release_says_so(repository):
    add_release(repository, "eeeeeee", "1.0.0")
    with pytest.raises(SystemExit, match="eeeeeee, is not in this clone"):
        last_release(repository)
