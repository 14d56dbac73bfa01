"""The pytest hooks of the sweep. Other modules are imported only when a sweep or a variant needs them."""

import os
import shutil
import sys
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any, Optional

import pytest

from ..errors import MockError, Refused
from ..plugin import run_report
from ..plugin.options import EXEC, fail, marked, option
from ..plugin.pytest_internals import (
    add_failed_case,
    count_added_cases,
    junit_writers,
    keeping_session_fixtures,
    raise_from_wrapper,
)
from ..printing import printable
from . import collected
from .options import ACCEPT, DURATION, HAS_FOREIGN_WORLD, PARSERS, RUN, SHARED, SweepOptions, add_options

if TYPE_CHECKING:
    from ..server import Server
    from ..world import World

#: Whether `scheduler0-mock sweep` runs this process.
_IS_UNDER_COMMAND = "SCHEDULER0_SWEEP" in os.environ
#: The node ID of the failed test case that is added when the sweep cannot do its work.
_CASE = "scheduler0-mock::sweep"
_FOREIGN = "other xdist workers may share its world; use the fixture scheduler0_mock, or leave out -n"
_OUTPUT = "scheduler0_mock_sweep"


def pytest_addoption(parser: pytest.Parser, pluginmanager: pytest.PytestPluginManager) -> None:
    add_options(parser)
    PARSERS[pluginmanager] = parser


def pytest_configure(config: pytest.Config) -> None:
    options = SweepOptions(config)
    config.pluginmanager.register(collected)
    # A variant overrides a sweep option in `addopts`, so that a finding's command works when it is pasted.
    is_typed = {"--scheduler0-mock-sweep", "--scheduler0-mock-sweep-all"}.intersection(config.invocation_params.args)
    if (is_typed and options.variant) or (options.is_on and _IS_UNDER_COMMAND):
        raise pytest.UsageError(
            "--scheduler0-mock-sweep cannot be used with --scheduler0-mock-variant or `scheduler0-mock sweep`"
        )
    if options.is_on and not config.option.collectonly:
        config.pluginmanager.register(_Sweep(config, options))
    if options.is_on or options.variant:
        _register_variant_hooks(config)
    if _IS_UNDER_COMMAND:
        config.pluginmanager.import_plugin(f"{__package__}.command")


def pytest_collection_finish(session: pytest.Session) -> None:
    if session.items and SweepOptions(session.config).is_on:
        from .sources import sources_of

        sources_of(session.config)  # This reports a misspelt source before the tests run.
    items = (item for item in session.items if "scheduler0_mock" in item.keywords)
    if any("variant" in marker.kwargs for item in items for marker in item.iter_markers("scheduler0_mock")):
        _register_variant_hooks(session.config)


def _register_variant_hooks(config: pytest.Config) -> None:
    from . import hooks
    from .shared import SharedWorlds

    if not config.pluginmanager.is_registered(hooks):
        config.pluginmanager.register(hooks)
        config.pluginmanager.register(SharedWorlds(config))


def pytest_scheduler0_mock_configure(item: pytest.Item, options: dict[str, Any]) -> None:
    if options.get("variant"):  # Another plugin may have set it.
        from .hooks import begin_variant

        _register_variant_hooks(item.config)
        begin_variant(item, options["variant"])
    run = item.stash.get(RUN, None)
    if run and run.is_rerun:
        options["audit"] = False
    if run:
        options["sweep"] = run.setting
    if run and run.start:
        options["now"] = run.start


def pytest_scheduler0_mock_world_ready(item: pytest.Item, name: str, world: "World") -> None:
    if RUN in item.stash:
        try:
            item.stash[RUN].watch(name, world)
        except MockError as error:
            fail(error)


class _Sweep:
    """Sweeps the passed tests at the end. Under xdist, workers sweep and the controller reports."""

    def __init__(self, config: pytest.Config, options: SweepOptions) -> None:
        self._config = config
        self._options = options
        self._ran: dict[pytest.Item, None] = {}
        self._with_world: set[pytest.Item] = set()
        self._not_passed: set[pytest.Item] = set()
        self._output: dict[str, list[Any]] = {"tests": [], "problems": [], "installed": []}
        self._lines: list[str] = []

    def pytest_scheduler0_mock_world_ready(self, item: pytest.Item) -> None:
        self._with_world.add(item)

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Iterator[None]:
        is_rerun = RUN in item.stash and item.stash[RUN].is_rerun
        outcome: Any = yield
        if not is_rerun and not outcome.excinfo:
            self._ran[item] = None
            report = outcome.get_result()
            # freezegun can make a duration years long, or negative.
            item.stash[DURATION] = item.stash.get(DURATION, 0) + (report.duration if 0 < report.duration < 3600 else 0)
            if not report.passed:
                self._not_passed.add(item)

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Iterator[None]:
        # Session fixtures stay set up until the sweep ends, because some cannot be set up twice.
        with keeping_session_fixtures(session):
            outcome: Any = yield
        if outcome.excinfo:
            self._lines = ["Sweep: not run, because the tests were interrupted"]
            return
        try:
            self._sweep(session)
        except KeyboardInterrupt as interrupt:
            raise_from_wrapper(outcome, interrupt)
        except (Exception, pytest.fail.Exception) as error:  # A fixture's teardown can also raise these.
            self._output["problems"].append(error.error if isinstance(error, Refused) else repr(error))
        getattr(self._config, "workeroutput", {})[_OUTPUT] = self._output

    def _obstacle(self, item: pytest.Item) -> Optional[str]:
        if item in self._not_passed:
            return "it failed or was skipped"
        if item not in self._with_world and SHARED not in item.stash:
            if HAS_FOREIGN_WORLD in item.stash:
                return _FOREIGN
            return "it uses no world; use the fixture scheduler0_mock, or Server.world()"
        return "it is marked with a variant" if "variant" in marked(item) else None

    def _sweep(self, session: pytest.Session) -> None:
        from .reruns import not_swept, sweep
        from .sources import sources_of

        obstacles = {item: self._obstacle(item) for item in self._ran}
        tests = self._output["tests"]
        tests += [{**not_swept(item, why), "usesMock": why == _FOREIGN} for item, why in obstacles.items() if why]
        with self._planner() as server:
            planner = server._world(None)
            tests += sweep(session, [item for item, reason in obstacles.items() if not reason], planner, self._options)
            if obstacles:
                self._output["installed"] += sources_of(self._config).installed_packages
            if not hasattr(self._config, "workerinput"):
                body = {"tests": tests, "all": self._options.all, **self._style()}
                self._report(session, planner.call("POST", "sweep/summary", body))

    def _style(self) -> dict[str, Any]:
        from .sources import describe_guess

        notes = [describe_guess(self._config, self._output["installed"])]
        notes += sorted({note for test in self._output["tests"] for note in test.get("notes", ())})
        if self._config.getoption("xmlpath", None) and not junit_writers(self._config):
            notes.append("With this pytest, --junitxml lacks the findings. Use --scheduler0-mock-report junit=FILE.")
        if kept := sorted({name for test in self._output["tests"] for name in test.get("keptFixtures", ())}):
            notes.append(f"These fixtures kept their state between reruns, which can hide a failure: {', '.join(kept)}")
        is_verbose = self._config.getoption("verbose", 0) > 0
        style = {"acceptOption": ACCEPT, "verbose": is_verbose, "notes": list(filter(None, notes))}
        if sys.stdout.isatty() or "COLUMNS" in os.environ:
            style["width"] = shutil.get_terminal_size().columns
        return style

    def _report(self, session: pytest.Session, summary: dict[str, Any]) -> None:
        self._lines = summary["lines"]
        nodeids = {test["name"]: test["nodeid"] for test in self._output["tests"]}
        cases = [
            (f"{nodeids[each['test']]}[sweep {each['cause']}]", each["message"], each["details"])
            for each in summary["findings"]
            if not each["isAccepted"]
        ]
        if len(cases) > len({each["cause"] for each in summary["findings"] if not each["isAccepted"]}):
            self._lines.append(f"pytest counts {len(cases)} failed cases: one for each test and line of a finding.")
        if "problem" in summary:
            cases.append((_CASE, summary["problem"], "\n".join(self._lines)))
        for nodeid, title, details in cases:
            add_failed_case(self._config, nodeid, printable(title), printable(details))
        session.testsfailed += len(cases)
        if not option(self._config, "report"):
            return
        if "problem" in summary:
            run_report.add_failure(self._config, "sweep", summary["problem"])
        run_report.add_part(self._config, {"kind": "tests", "findings": [], "sweep": summary["rows"]})
        for each in summary["findings"]:
            run_report.add_finding(
                self._config,
                cause=each["cause"],
                message=each["message"],
                advice=each["advice"],
                source=each["test"],
                accepted=each["isAccepted"],
            )

    def _planner(self) -> "Server":
        from ..server import Server

        config = self._config
        url = config.stash[EXEC].get("url") or option(config, "url")
        return Server(url=url, token=option(config, "token"), binary=option(config, "binary"))

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        lost = {"problems": [f"worker {node.gateway.id} ended before its sweep did"]}
        for name, values in getattr(node, "workeroutput", {}).get(_OUTPUT, lost).items():
            self._output[name] += values

    @pytest.hookimpl(tryfirst=True)
    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._output["problems"] and not hasattr(self._config, "workerinput"):
            title = f"the sweep is incomplete: {self._output['problems'][0]}"
            add_failed_case(self._config, _CASE, printable(title), "")
            if option(self._config, "report"):
                run_report.add_failure(self._config, "pytest", title)
        if self._output["problems"] and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.USAGE_ERROR

    @pytest.hookimpl(trylast=True)
    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        terminalreporter.write_sep("=", "scheduler0-mock sweep")
        count_added_cases(terminalreporter)
        for line in map(printable, self._lines):
            terminalreporter.write_line(line, bold=not line.startswith(" "), red=line[:1].isdigit())
        for problem in dict.fromkeys(self._output["problems"]):
            terminalreporter.write_line(printable(f"The sweep is incomplete: {problem}"), red=True)
