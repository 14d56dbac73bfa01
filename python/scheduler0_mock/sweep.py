"""Reruns passed tests under the variants that the server plans. The server also judges the runs."""

import json
import os
import shlex
import sys
from typing import Any, Optional

import pytest

from .options import EXEC, marked
from .pytest_internals import fixture_definitions, prepare_rerun, tear_down_until
from .recordings import folder, save
from .sweep_options import RUN, SweepOptions
from .sweep_run import VariantRun
from .world import World

#: Hooks that would report a rerun as one more test.
REPORTING = {
    "pytest_runtest_logstart",
    "pytest_runtest_logreport",
    "pytest_runtest_logfinish",
    "pytest_exception_interact",
    "pytest_warning_recorded",
}
#: Options with a value that a reproduction needs as well.
REPEATED = {"-c", "-o", "-p", "--rootdir", "--import-mode", "--asyncio-mode"} | {
    f"--scheduler0-mock-{name}" for name in ("binary", "url", "profile", "profile-file", "sweep-timeout")
}


class _SilentHooks:
    def __init__(self, hooks: Any) -> None:
        self._hooks = hooks

    def __getattr__(self, name: str) -> Any:
        return self if name in REPORTING else getattr(self._hooks, name)

    def __call__(self, *arguments: Any, **named: Any) -> None:
        """Stands in for a reporting hook."""

    call_historic = __call__


def sweep(session: pytest.Session, items: list[pytest.Item], planner: World, options: SweepOptions) -> list[Any]:
    """The result of each test, as `POST sweep/summary` takes it."""
    hooks_of = session.gethookproxy
    results = []
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(session, "gethookproxy", lambda path: _SilentHooks(hooks_of(path)))
        # Nobody reads these tracebacks, and the other styles parse every source file in them.
        patch.setattr(session.config.option, "tbstyle", "native", raising=False)
        for number, item in enumerate(items, 1):
            _progress(session.config, f"[{number}/{len(items)}] {_name(item)}")
            tear_down_until(session, item)
            results.append(_TestSweep(item, planner, options).result())
        tear_down_until(session, None)
    return results


def _name(item: pytest.Item) -> str:
    """As pytest takes it in the current directory."""
    _, separator, name = item.nodeid.partition("::")
    return os.path.relpath(item.path, item.config.invocation_params.dir) + separator + name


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

    def result(self) -> dict[str, Any]:
        marker = marked(self._item)
        accept = self._options.accepted(self._item)
        result = {"name": _name(self._item), "accept": accept, "skipped": {}, "results": []}
        passing = self._passing_run()
        if passing is None:
            return {**result, "isFlaky": True}
        # The marker takes effect before the server begins to watch.
        seed_has_clock = "seed" in marker and not self._run("neutral-date@2026-01-15T00:00:00Z").traces[0]["isApplied"]
        for trace in passing.traces:
            trace["setsClock"] |= "now" in marker or marker.get("clock") == "real" or seed_has_clock
        body = {
            "passing": passing.as_json(),
            "all": self._options.all,
            "budget": self._options.budget,
            "accept": accept,
        }
        plan = self._planner.call("POST", "sweep/plan", body)
        results = []
        for variant in plan["variants"]:
            results.append(self._try(variant, passing))
            if results[-1]["outcome"] == "flaky":
                break
        return {**result, "skipped": plan["skipped"], "results": results}

    def _passing_run(self) -> Optional[VariantRun]:
        """A plain rerun must pass. Class and module fixtures are rebuilt for each run only if needed."""
        definitions = fixture_definitions(self._item)
        if all(each.scope in ("function", "session") for many in definitions.values() for each in many):
            run = self._run("")
            return None if run.failure else run
        # Only a second run shows whether those fixtures keep state.
        for node in (self._item.parent, self._item.session):
            self._kept = node
            tear_down_until(self._item.session, self._kept)
            if not self._run("").failure and not (run := self._run("")).failure:
                return run
        return None

    def _try(self, variant: str, passing: VariantRun) -> dict[str, Any]:
        runs: list[VariantRun] = []
        step: dict[str, Any] = {"next": variant}
        while "next" in step:
            runs.append(self._run(step["next"], records=bool(runs) and step["next"] == variant))
            body = {"variant": variant, "passing": passing.as_json(), "runs": [run.as_json() for run in runs]}
            step = self._planner.call("POST", "sweep/trial", json.dumps(body).encode())
        result: dict[str, Any] = step["result"]
        if result["outcome"] == "finding":
            result["command"] = self._command(variant)
            result["marker"] = f'@pytest.mark.scheduler0_mock(variant="{variant}")'
            result["recordings"] = [
                save(self._item, [name, variant], recording)
                for run in runs
                for name, recording in (run.recordings or {}).items()
            ]
        return result

    def _run(self, variant: str, records: bool = False) -> VariantRun:
        item = self._item
        run = item.stash[RUN] = VariantRun(item, variant, self._seconds, is_rerun=True)
        if records and folder(item.config):
            run.recordings = {}
        prepare_rerun(item)
        # A rerun's traceback is never shown, and this style formats one without parsing source files.
        style, item.config.option.tbstyle = item.config.getoption("tbstyle", "auto"), "native"
        try:
            item.config.hook.pytest_runtest_protocol(item=item, nextitem=self._kept)
        finally:
            item.config.option.tbstyle = style
            del item.stash[RUN]
        if run.server_error:
            raise run.server_error
        return run

    def _command(self, variant: str) -> str:
        config = self._item.config
        program, *given = getattr(config, "workerinput", {}).get("mainargv") or [
            sys.argv[0],
            *config.invocation_params.args,
        ]
        words = ["python", "-m", "pytest"] if program.endswith("__main__.py") else ["pytest"]
        words.append(_name(self._item))
        for previous, word in zip(["", *given], given):
            if previous in REPEATED or word.partition("=")[0] in REPEATED:
                words.append(word)
        if outer := config.stash[EXEC].get("command"):
            words = [*outer, "--", *words]
        return shlex.join([*words, "--scheduler0-mock-variant", variant])
