"""The summary and reports of a whole pytest run.

The servers check the requests. This module only collects their partial reports, from every xdist worker, and hands them
to `scheduler0-mock report`, which merges and renders them and decides the exit code.
"""

import json
import os
import re
from typing import Any, Dict, List, Optional, Tuple

import pytest

from ..files import real_files
from ..printing import encodable, printable
from . import unused
from .options import EXEC, RUN_SETTINGS, accepted_differences, as_list, checked_api, has_gate, is_on, option

_PARTS = pytest.StashKey[List[Dict[str, Any]]]()
_SUMMARY = pytest.StashKey[str]()
#: The tests in which the execution quota has stopped jobs.
_STOPPED = pytest.StashKey[List[str]]()
_STOPPED_KEY = "scheduler0_mock_stopped"
#: The server's warnings about options and variables that have no effect.
_WARNINGS = pytest.StashKey[set[str]]()
_WARNINGS_KEY = "scheduler0_mock_warnings"
_UNUSED_KEY = "scheduler0_mock_unused"
_WORKER_KEY = "scheduler0_mock_reports"
_LOSS = "a server or world ended before its findings were read, so requests are missing from this run's checks"
_LOST_PART = {"kind": "tests", "findings": [], "notes": [_LOSS]}


def add_part(config: pytest.Config, part: Dict[str, Any]) -> None:
    """Adds the report of a server or of one world."""
    config.stash.setdefault(_PARTS, []).append(part)


def note_loss(config: pytest.Config) -> None:
    if _LOST_PART not in config.stash.get(_PARTS, []):
        add_part(config, _LOST_PART)


def note_quota(config: pytest.Config, test: str) -> None:
    config.stash.setdefault(_STOPPED, []).append(test)


def note_warnings(config: pytest.Config, warnings: List[str]) -> None:
    config.stash.setdefault(_WARNINGS, set()).update(warnings)


def _with_pytest_options(text: str) -> str:
    text = text.replace("to accept it: --", "to accept it: --scheduler0-mock-")
    return text.replace(" --webhook-hosts", " --scheduler0-mock-webhook-hosts")


def add_finding(
    config: pytest.Config, *, cause: str, message: str, advice: Optional[str] = None, source: Optional[str] = None,
    accepted: bool = False,
) -> None:
    """Adds a finding of the sweep. Unless it is accepted, the run fails."""
    finding = {
        "kind": "sweep", "severity": "accepted" if accepted else "breach", "cause": cause, "sentence": message,
        "advice": advice, "source": source,
    }
    add_part(config, {"kind": "tests", "findings": [finding]})


def add_failure(config: pytest.Config, subject: str, reason: str) -> None:
    """Adds a failed check to the reports, for a run that fails for a reason other than a finding."""
    check = {"story": subject, "name": reason, "outcome": "failed"}
    add_part(config, {"kind": "tests", "findings": [], "checks": [check]})


def is_wanted(config: pytest.Config, is_started_here: bool) -> bool:
    """Whether the plugin collects a server's reports.

    `scheduler0-mock exec` prints its own summary, but knows nothing of a server that the tests have started.
    """
    return not config.stash[EXEC] or is_started_here or is_requested(config)


def is_requested(config: pytest.Config) -> bool:
    """Whether an option asks for a report, or for a check of the whole run."""
    return bool(_arguments(config))


def _arguments(config: pytest.Config) -> List[str]:
    reports: Any = option(config, "report") or []
    if isinstance(reports, str):
        reports = [each.strip() for each in reports.replace("\n", ",").split(",") if each.strip()]
    arguments = [f"--report={each}" for each in reports]
    arguments += _minimums(config)
    arguments += [f"--skip-operation={each}" for each in as_list(option(config, "skip_operation"))]
    if is_on(option(config, "fail_on_ignored")):
        arguments.append("--fail-on-ignored")
    return arguments


def _minimums(config: pytest.Config) -> List[str]:
    given = {name: option(config, f"min_{name}") for name in ["coverage", "operations"]}
    return [f"--min-{name}={value}" for name, value in given.items() if value]


def _modifiers(config: pytest.Config) -> List[str]:
    """The arguments that shape the summary without asking for one."""
    api = [f"--api={name}"] if (name := checked_api(config)) else []
    return api + [f"--accept-difference={each}" for each in accepted_differences(config)]


def _run(config: pytest.Config, parts: List[Dict[str, Any]], arguments: List[str]) -> Tuple[int, str]:
    """Returns the exit code of `scheduler0-mock report`, and its output, which is safe to print."""
    with real_files():
        import subprocess

        from ..binary import find_program
        from ..errors import MockError

        environment = {name: value for name, value in os.environ.items() if not name.startswith("SCHEDULER0_MOCK_")}
        # The program lets no report replace an input that a variable names.
        for source in ("environment", "commandLine"):
            if path := config.stash.get(RUN_SETTINGS, {}).get(source, {}).get("SCHEDULER0_MOCK_PROFILE_FILE"):
                environment["SCHEDULER0_MOCK_PROFILE_FILE"] = path
        try:
            done = subprocess.run(
                [find_program(option(config, "binary")), "report", "/dev/stdin", *arguments],
                input=json.dumps(parts).encode(), capture_output=True, env=environment,
                cwd=config.invocation_params.dir, check=False)
        except (MockError, OSError) as error:
            return 2, printable(f"scheduler0-mock: no summary: {error}")
    summary = _with_pytest_options(done.stderr.decode(errors="replace").partition("\nUsage:")[0])
    # The program has escaped users' text in the reports. Escaping them again would disarm GitHub's annotations.
    return done.returncode, (printable(summary) + done.stdout.decode(errors="replace")).strip()


def pytest_sessionstart(session: pytest.Session) -> None:
    """Rejects a report that cannot be written before the tests run, not after."""
    config = session.config
    arguments = _arguments(config) + _modifiers(config)
    if arguments and not hasattr(config, "workerinput"):
        code, text = _run(config, [], [*arguments, "--dry-run"])
        if code:
            reason = re.sub("--(?=api\\b|report|accept-difference|skip-operation|min-)", "--scheduler0-mock-", text)
            # The session will not finish, and the reports of an earlier run must not stay.
            add_failure(config, "pytest", reason)
            _, output = _run(config, config.stash[_PARTS], [each for each in arguments if each.startswith("--report=")])
            annotations = [line for line in output.splitlines() if line.startswith("::")]
            raise pytest.UsageError("\n".join([reason, *annotations]))


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(_Interrupts(config))


class _Interrupts:
    """Records Ctrl-C. This is a separate plugin object because pytest does not pass `config` to the hook."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def pytest_keyboard_interrupt(self, excinfo: "pytest.ExceptionInfo[BaseException]") -> None:
        # pytest raises subclasses for errors in the collection and for `--maxfail`.
        if excinfo.type is KeyboardInterrupt and is_requested(self._config):
            add_part(self._config, {"kind": "tests", "findings": [], "interrupted": True})


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node: Any) -> None:
    for part in json.loads(getattr(node, "workeroutput", {}).pop(_WORKER_KEY, "[]")):
        add_part(node.config, part)
    for test in getattr(node, "workeroutput", {}).pop(_STOPPED_KEY, []):
        note_quota(node.config, test)
    note_warnings(node.config, getattr(node, "workeroutput", {}).pop(_WARNINGS_KEY, []))
    unused.notes_of(node.config).extend(getattr(node, "workeroutput", {}).pop(_UNUSED_KEY, []))


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish(session: pytest.Session) -> None:
    config = session.config
    parts = config.stash.setdefault(_PARTS, [])
    if hasattr(config, "workeroutput"):
        config.workeroutput[_WORKER_KEY] = json.dumps(parts)
        config.workeroutput[_WARNINGS_KEY] = list(config.stash.get(_WARNINGS, ()))
        config.workeroutput[_STOPPED_KEY] = config.stash.get(_STOPPED, [])
        config.workeroutput[_UNUSED_KEY] = unused.notes_of(config)
        return
    arguments = _arguments(config)
    if _LOST_PART in parts and (has_gate(config) or _minimums(config)):
        session.exitstatus = session.exitstatus or pytest.ExitCode.TESTS_FAILED
        add_failure(config, "pytest", _LOSS)
    runs_no_test = any(config.getoption(name, False) for name in ["collectonly", "setupplan", "showfixtures"])
    if runs_no_test or not (arguments or _is_remarkable(config, parts)):
        return
    if session.exitstatus:
        add_failure(config, "pytest", f"exited with code {int(session.exitstatus)}")
    code, config.stash[_SUMMARY] = _run(config, parts, arguments + _modifiers(config))
    # A summary that nobody asked for must not fail the run just because it could not be made.
    if not session.exitstatus and (code == 1 or (code and arguments)):
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


def _is_remarkable(config: pytest.Config, parts: List[Dict[str, Any]]) -> bool:
    """Whether anything was found, or the mock was started and never called."""
    found = [each for part in parts for each in part["findings"] if each["severity"] != "habit"]  # Reproduced quirks.
    if found or any(part.get("unlistedHosts") or part.get("strictFailures") for part in parts):
        return True
    if _LOST_PART in parts or config.stash[EXEC]:  # Other requests may have been made.
        return False
    return bool(parts) and not any(part.get("counts", {}).get("exchanges") for part in parts)


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    summary = [config.stash[_SUMMARY]] if _SUMMARY in config.stash else []
    lines = []
    if _LOST_PART in config.stash.get(_PARTS, []):
        is_failure = has_gate(config) or _minimums(config)
        lines.append(f"scheduler0-mock: {'the run fails' if is_failure else 'warning'}: {_LOSS}")
    if _STOPPED in config.stash:
        noted = config.stash[_STOPPED]
        stopped = list(dict.fromkeys(noted))
        tests = stopped[0] if len(stopped) == 1 else f"{len(stopped)} tests, first in {stopped[0]}"
        lines.append(f"scheduler0-mock: the execution quota stopped jobs in {tests}")
        lines.append("  lift it with scheduler0_mock_execution_quota = unlimited, or execution_quota= in the marker")
    lines += [f"scheduler0-mock: warning: {each}" for each in sorted(config.stash.get(_WARNINGS, ()))]
    lines += unused.summary(config)
    if summary or lines:
        terminalreporter.write_sep("=", "scheduler0-mock")
        terminalreporter.write_line(encodable("\n".join([*summary, *map(printable, lines)])))
