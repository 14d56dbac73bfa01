"""The pytest hooks of the sweep. Other modules are imported only when a sweep or a variant needs them."""

import os
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

import pytest

from . import sweep_hooks
from .errors import MockError, Refused
from .options import EXEC, fail, marked, option
from .pytest_internals import collected_items, keeping_session_fixtures, raise_from_wrapper
from .sweep_options import ACCEPT, DURATION, RUN, SweepOptions, add_options

if TYPE_CHECKING:
    from .server import Server
    from .world import World

#: Whether `scheduler0-mock sweep` runs this process.
_IS_UNDER_COMMAND = "SCHEDULER0_SWEEP" in os.environ
_OUTPUT = "scheduler0_mock_sweep"


def pytest_addoption(parser: pytest.Parser) -> None:
    add_options(parser)


def pytest_configure(config: pytest.Config) -> None:
    options = SweepOptions(config)
    if options.is_on and (options.variant or _IS_UNDER_COMMAND):
        raise pytest.UsageError(
            "--scheduler0-mock-sweep cannot be used with --scheduler0-mock-variant or `scheduler0-mock sweep`"
        )
    if options.is_on and not config.option.collectonly:
        config.pluginmanager.register(sweep_hooks)
        config.pluginmanager.register(_Sweep(config, options))


def pytest_scheduler0_mock_configure(item: pytest.Item, options: dict[str, Any]) -> None:
    variant = item.config.option.scheduler0_mock_variant or options.get("variant")
    if variant and RUN not in item.stash:
        from .sweep_run import VariantRun

        if not item.config.pluginmanager.is_registered(sweep_hooks):
            item.config.pluginmanager.register(sweep_hooks)
        item.stash[RUN] = VariantRun(item, str(variant), SweepOptions(item.config).time_limit(item), is_rerun=False)
    run = item.stash.get(RUN, None)
    if run and run.is_rerun:
        options["audit"] = False
    if run and "@" in run.variant:
        options["now"] = run.variant.partition("@")[2]


def pytest_scheduler0_mock_world_ready(item: pytest.Item, name: str, world: "World") -> None:
    if RUN in item.stash:
        try:
            item.stash[RUN].watch(name, world)
        except MockError as error:
            fail(error)
    elif _IS_UNDER_COMMAND:
        from .sweep_callers import Callers

        patch = pytest.MonkeyPatch()
        item.addfinalizer(patch.undo)
        Callers(item).label_requests(world, patch)


class _Sweep:
    """Sweeps the passed tests at the end. Under xdist, workers sweep and the controller reports."""

    def __init__(self, config: pytest.Config, options: SweepOptions) -> None:
        self._config = config
        self._options = options
        self._with_world: dict[pytest.Item, None] = {}
        self._not_passed: set[pytest.Item] = set()
        self._output: dict[str, list[Any]] = {"tests": [], "problems": [], "unswept": []}
        self._lines: list[str] = []

    def pytest_scheduler0_mock_world_ready(self, item: pytest.Item) -> None:
        self._with_world[item] = None

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Iterator[None]:
        outcome: Any = yield
        if RUN not in item.stash and not outcome.excinfo:
            report = outcome.get_result()
            # freezegun can make a duration years long, or negative.
            item.stash[DURATION] = item.stash.get(DURATION, 0) + (report.duration if 0 < report.duration < 3600 else 0)
            if not report.passed:
                self._not_passed.add(item)

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtestloop(self, session: pytest.Session) -> Iterator[None]:
        # Session fixtures stay for the sweep: some cannot be set up twice.
        with keeping_session_fixtures(session):
            outcome: Any = yield
        if outcome.excinfo:
            self._lines = ["Sweep: not run, because the tests were interrupted"]
            return
        try:
            self._sweep(session)
        except KeyboardInterrupt as interrupt:
            raise_from_wrapper(outcome, interrupt)
        except (Exception, pytest.fail.Exception) as error:  # Also from the teardown of a fixture.
            self._output["problems"].append(error.error if isinstance(error, Refused) else repr(error))
        getattr(self._config, "workeroutput", {})[_OUTPUT] = self._output

    def _sweep(self, session: pytest.Session) -> None:
        from . import run_report
        from .sweep import sweep

        items = [item for item in self._with_world if item not in self._not_passed and "variant" not in marked(item)]
        self._output["unswept"] += {item.nodeid for item in collected_items(session) if DURATION in item.stash} - {
            item.nodeid for item in items
        }
        with self._planner() as server:
            self._output["tests"] += sweep(session, items, server.world(), self._options)
            if hasattr(self._config, "workerinput"):
                return
            summary = server.world().call(
                "POST", "sweep/summary", {"tests": self._output["tests"], "acceptOption": ACCEPT}
            )
        self._lines = summary["lines"]
        if unswept := len(self._output["unswept"]):
            self._lines.insert(
                -1, f"Tests not swept (failed, skipped, marked with a variant or without a world): {unswept}"
            )
        session.testsfailed += sum(not each["isAccepted"] for each in summary["findings"])
        for each in summary["findings"] if option(self._config, "report") else ():
            run_report.add_finding(
                self._config,
                cause=each["cause"],
                message=each["message"],
                advice=each["advice"],
                source=each["test"],
                accepted=each["isAccepted"],
            )

    def _planner(self) -> "Server":
        from .server import Server

        config = self._config
        url = config.stash[EXEC].get("url") or option(config, "url")
        return Server(url=url, token=option(config, "token"), binary=option(config, "binary"))

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        lost = {"problems": [f"worker {node.gateway.id} ended before its sweep did"]}
        for name, values in getattr(node, "workeroutput", {}).get(_OUTPUT, lost).items():
            self._output[name] += values

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if self._output["problems"] and session.exitstatus == pytest.ExitCode.OK:
            session.exitstatus = pytest.ExitCode.USAGE_ERROR

    @pytest.hookimpl(trylast=True)
    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        terminalreporter.write_sep("=", "scheduler0-mock sweep")
        for line in self._lines:
            terminalreporter.write_line(line, bold=not line.startswith(" "), red=line[:1].isdigit())
        for problem in dict.fromkeys(self._output["problems"]):
            terminalreporter.write_line(f"The sweep is incomplete: {problem}", red=True)
