"""Reruns passed tests under the variants that the server plans. The server also judges the runs."""

import json
import sys
from datetime import datetime, timezone
from typing import Any, Optional

import pytest

from ..plugin.options import IS_RERUN, marked, option
from ..plugin.pytest_internals import fixture_definitions, prepare_rerun, tear_down_until
from ..plugin.recordings import folder, save
from ..printing import printable
from ..world import World
from .isolation import isolated, steady_hypothesis
from .options import RUN, SHARED, SweepOptions
from .reproduction import command, name_of
from .run import VariantRun
from .self_check import failed_checks
from .sources import sources_of

PROBE_DATE = datetime(2026, 1, 15, tzinfo=timezone.utc)


def sweep(session: pytest.Session, items: list[pytest.Item], planner: World, options: SweepOptions) -> list[Any]:
    """Returns the result of each test, as `POST sweep/summary` takes it."""
    results = []
    with isolated(session.config):
        for number, item in enumerate(items, 1):
            _progress(session.config, printable(f"[{number}/{len(items)}] {name_of(item)}"))
            tear_down_until(session, item)
            results.append(_TestSweep(item, planner, options).result())
        tear_down_until(session, None)
    return results


def not_swept(item: pytest.Item, reason: Optional[str]) -> dict[str, Any]:
    """Returns the entry of a test that has no results."""
    names = {"name": name_of(item), "nodeid": item.nodeid}
    empty: dict[str, Any] = {"accept": [], "skipped": {}, "results": [], "cutKinds": [], "failedSelfChecks": []}
    return {**names, **empty, "notSwept": reason}


def _progress(config: pytest.Config, line: str) -> None:
    worker = getattr(config, "workerinput", {}).get("workerid")
    terminal = config.pluginmanager.get_plugin("terminalreporter")
    if worker:
        sys.stderr.write(f"sweep {worker} {line}\n")
    elif terminal:
        terminal.write_line(("\n" if line.startswith("[1/") else "") + f"sweep {line}")
        terminal.flush()


class _TestSweep:
    def __init__(self, item: pytest.Item, planner: World, options: SweepOptions) -> None:
        self._item = item
        self._planner = planner
        self._options = options
        self._seconds = options.time_limit(item)
        #: Fixtures of this node and its parents stay set up between reruns.
        self._kept: Any = item.parent
        self._restores_worlds = True
        self._hosts: Optional[dict[str, Any]] = None
        #: Whether the application calls the API while the fixtures are set up. The passing run shows that.
        self._watches_setup = True
        self._notes: set[str] = set()
        self._reruns = 0

    def result(self) -> dict[str, Any]:
        return {**self._sweep(), "reruns": self._reruns, "notes": sorted(self._notes)}

    def _sweep(self) -> dict[str, Any]:
        item = self._item
        marker, accept = marked(item), self._options.accepted(item)
        result = {**not_swept(item, None), "accept": accept}
        steady_hypothesis(item)
        passing = self._passing_run()
        if passing is None:
            return {**result, "isFlaky": True, "usesMock": True, "failedSelfChecks": failed_checks(item)}
        traces = passing["worlds"]
        self._hosts = {kind: [host for each in traces for host in each["hosts"][kind]] for kind in ("called", "known")}
        # A marker sets the clock before the server starts the trace, so the trace does not show that by itself.
        seed_has_clock = "seed" in marker and self._seed_has_clock()
        for trace in traces:
            trace["setsClock"] |= "now" in marker or marker.get("clock") == "real" or seed_has_clock
        passing["hasProfileFile"] = bool(option(item.config, "profile_file"))
        body = {"passing": passing, "all": self._options.all, "budget": self._options.budget, "accept": accept}
        plan = self._planner.call("POST", "sweep/plan", {**body, "skip": self._options.skip})
        results: list[dict[str, Any]] = []
        for variant in plan.pop("variants"):
            results += self._try(variant, passing, results)
            if results[-1]["outcome"] == "flaky":
                break
        result["keptFixtures"] = self._kept_fixtures()
        return {**result, **plan, "results": results}

    def _kept_fixtures(self) -> list[str]:
        """Lists the project's fixtures that were not set up again for each rerun."""
        item, sources = self._item, sources_of(self._item.config)
        definitions = [each for many in fixture_definitions(item).values() for each in many]
        return [
            each.argname
            for each in definitions
            if each.cached_result
            and each.cached_result[0] is not None
            and sources.has_module(sys.modules.get(each.func.__module__))
        ]

    def _seed_has_clock(self) -> bool:
        """Whether the seed sets the clock. It does if the world ignores the start date that a rerun asks for."""
        run = self._run("", start=PROBE_DATE)
        return any(trace["start"] != PROBE_DATE.timestamp() * 1000 for trace in run.traces if trace["startsFrozen"])

    def _passing_run(self) -> Optional[dict[str, Any]]:
        """Returns a plain rerun that passes, or None. Class and module fixtures are kept if the test allows that."""
        item, definitions = self._item, fixture_definitions(self._item)
        scopes = {each.scope for many in definitions.values() for each in many}
        if scopes <= {"function", "session"} and SHARED not in item.stash:
            run = self._run("", watches_steps=True)
            return None if run.failure else run.as_json()
        # Only a second run shows whether shared fixtures keep state, so the test has to pass twice. If it does not,
        # they are set up anew for each run. The last resort keeps them and does not restore the shared worlds, because
        # a fixture's state may not match a restored world.
        ways = [(item.parent, True), (item.session, True), *([(item.parent, False)] if SHARED in item.stash else [])]
        for self._kept, self._restores_worlds in ways:
            tear_down_until(item.session, self._kept)
            if not self._run("").failure and not (run := self._run("", watches_steps=True)).failure:
                return run.as_json()
        return None

    def _try(self, variant: str, passing: dict[str, Any], earlier: list[dict[str, Any]]) -> list[dict[str, Any]]:
        runs: list[VariantRun] = []
        body = {"variant": variant, "passing": passing, "earlier": earlier, "skip": self._options.skip}
        while "next" in (step := self._planner.call("POST", "sweep/trial", json.dumps(body).encode())):
            runs.append(self._run(step["next"], step["watchesSteps"]))
            body["runs"] = [run.as_json() for run in runs]
        results: list[dict[str, Any]] = [step["result"], *step.get("others", [])]
        for result in results:
            if "reproduction" in result:
                self._add_reproduction(result, runs[result["run"]])
        return results

    def _add_reproduction(self, result: dict[str, Any], run: VariantRun) -> None:
        variant = result["reproduction"]
        timed_out = result.get("failure", {}).get("kind") == "timeout"
        added = ["--scheduler0-mock-variant", variant]
        if timed_out and not self._item.config.option.scheduler0_mock_sweep_timeout:
            added = ["--scheduler0-mock-sweep-timeout", f"{self._seconds:g}", *added]
        result["command"] = command(self._item, added, self._planner)
        if not timed_out:
            result["marker"] = f'@pytest.mark.scheduler0_mock(variant="{variant}")'
        recordings = run.recordings or {}
        result["recordings"] = [save(self._item, [name, variant], each) for name, each in recordings.items()]

    def _run(self, variant: str, watches_steps: bool = False, start: Optional[datetime] = None) -> VariantRun:
        item = self._item
        self._reruns += 1
        run = item.stash[RUN] = VariantRun(item, variant, self._seconds, is_rerun=True)
        run.restores_worlds, run.start, run.hosts = self._restores_worlds, start, self._hosts
        if watches_steps:
            run.watch_steps(in_setup=self._watches_setup or not variant)
        if variant and folder(item.config):
            run.recordings = {}
        if not prepare_rerun(item):
            self._notes.add("With this pytest, reruns share the instance of a test's class, which can hide a failure.")
        item.stash[IS_RERUN] = True
        try:
            item.config.hook.pytest_runtest_protocol(item=item, nextitem=self._kept)
        finally:
            del item.stash[RUN], item.stash[IS_RERUN]
        if run.server_error:
            raise run.server_error
        if watches_steps and not variant:
            self._watches_setup = run.has_calls_in_setup
        self._notes.update(run.notes())
        return run
