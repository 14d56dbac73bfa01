"""The plugin's options: command line, ini file, environment and marker."""

import base64
import json
import os
import re
from difflib import get_close_matches
from typing import Any, Dict, List, NoReturn, Optional, Tuple

import pytest

from ..printing import printable
from .markers import nearest_first
from .pytest_internals import ini_text

#: The instant at which a test's world begins.
START = "2026-01-01T00:00:00Z"

#: The marker's keywords; the second list has those of `World.settings`.
MARKER = ["now", "clock", "seed", "faults", "strict", "sync_time", "variant", "accept", "accept_difference"]
SETTINGS = ["api_level", "profile", "quirks", "deliveries", "execution_quota", "webhook_timeout", "lease_ttl"]
CLOCKS = ["frozen", "ticking", "real"]

_FLASK_OPTIONS = {
    "flask_prefix": "the path of the Flask-APScheduler API (default: /scheduler)",
    "flask_timezone": "the time zone of the Flask-APScheduler scheduler (default: UTC)",
    "flask_auth": "the USER:PASSWORD that the Flask-APScheduler API requires",
    "flask_job_defaults": "Flask-APScheduler's job defaults, such as max_instances=3,coalesce=false",
    "flask_job_stores": "Flask-APScheduler's job stores besides default, separated by commas",
    "flask_executors": "Flask-APScheduler's executors besides default, separated by commas",
}
SETTINGS += _FLASK_OPTIONS

OPTIONS = {
    "url": "use the server at this URL instead of starting one; each test still gets a new world",
    "token": "the admin token of that server",
    "binary": "the server executable to use instead of the bundled one",
    "keep_variables": "leave SCHEDULER0_BASE_URL and the login as they are, except in tests that have a world",
    "tls": "serve HTTPS: a world's url is https://, client() trusts it, and ca_file is for other clients",
    "webhook_hosts": "the hosts besides this machine that webhooks may reach, or * (default: its containers)",
    "profile": "documented, lenient, realistic or server (default: realistic, or lenient at API level 1.0)",
    "api": "the API that strict mode, reports and coverage check: scheduler0 (default) or flask-apscheduler",
    "strict": "fail a test that meets a difference from the real server or violates the OpenAPI document",
    "accept_difference": "do not fail on the finding of this name, such as a quirk or webhook-failed; repeatable",
    "profile_file": "read the profile, API level and quirks from a file written by scheduler0-mock calibrate",
    "execution_quota": "the runs that an account may make in a month: a number, or unlimited",
    "webhook_timeout": "how long a webhook handler may take: a duration such as 2m, or none (default: 30s)",
    **_FLASK_OPTIONS,
    "fail_on_ignored": "fail a test that sends a body field or query parameter that the server ignores",
    "fail_on_hazards": "fail a test for an old or unknown path, a lost write, a rejected job or a missing handler",
    "fail_on_unused": "fail a test whose fault, scripted outcome or answer, or stub never took effect",
    "sync_time": "make datetime.now() and time.time() return the time of the test's world; needs time-machine",
    "report": "write findings and coverage: html=FILE, json=FILE, junit=FILE, text=FILE or github; repeatable",
    "min_coverage": "fail the run if the tests saw a smaller percentage of the documented response statuses",
    "min_operations": "fail the run if the tests called a smaller percentage of the API's operations",
    "skip_operation": "leave this operation out of that percentage; repeatable",
}
#: The options that let findings fail a test.
GATES = ["strict", "fail_on_ignored", "fail_on_hazards", "fail_on_unused"]
_SWITCHES = [*GATES, "sync_time", "tls", "keep_variables"]
_ON, _OFF = ["1", "true", "yes", "on"], ["0", "false", "no", "off"]
_KINDS: Dict[str, Dict[str, Any]] = {
    **{name: {"action": "store_true", "default": None} for name in _SWITCHES},
    "skip_operation": {"action": "append", "metavar": "ID"},
    "accept_difference": {"action": "append", "metavar": "NAME"},
    "webhook_hosts": {"action": "append", "metavar": "LIST"},
    "report": {"action": "append", "metavar": "FORMAT=FILE"},
}

_PREFIX = "SCHEDULER0_MOCK_"
#: These variables are not sent to the server. Only this plugin reads them, so the server would warn about them.
_OWN_VARIABLES = [
    _PREFIX + name
    for name in [
        "SYNC_TIME", "REPORT", "MIN_COVERAGE", "MIN_OPERATIONS", "SKIP_OPERATION", "SOURCE", "TLS", "KEEP_VARIABLES",
    ]
]

ENVIRONMENT = "scheduler0_mock_environment"
SCOPED_JOBS = "scheduler0_mock_scoped_jobs"

#: The description of the server that `scheduler0-mock exec` has started: its `url`, `command` and `settings`, and
#: whether `exec` set the `clock`.
EXEC = pytest.StashKey[Dict[str, Any]]()
#: The `environment`, `commandLine` and `profileFile` from which the server works out the settings of all worlds.
RUN_SETTINGS = pytest.StashKey[Dict[str, Any]]()
#: Set on a test while the sweep reruns it. Such a run is left out of reports and strict mode.
IS_RERUN = pytest.StashKey[bool]()


def add_options(parser: pytest.Parser) -> None:
    group = parser.getgroup("scheduler0-mock")
    for name, words in OPTIONS.items():
        kind = _KINDS.get(name, {"metavar": name.upper()})
        group.addoption(f"--scheduler0-mock-{name.replace('_', '-')}", help=words, **kind)
        parser.addini(f"scheduler0_mock_{name}", words)
    parser.addini(
        ENVIRONMENT, "set the connection's variables before conftest.py is imported: true, or lines of NAME=$VARIABLE"
    )
    parser.addini(SCOPED_JOBS, f"with {ENVIRONMENT}, end the jobs of a class's or module's fixture with that fixture")


def detect_exec(config: pytest.Config) -> None:
    """Reads the environment before any test can change it."""
    found = config.stash[EXEC] = json.loads(os.environ.get("SCHEDULER0_EXEC") or "{}")
    given = command_line(config, "scheduler0_mock_url")
    if found and given and given.rstrip("/") != found["url"]:
        raise pytest.UsageError(
            f"--scheduler0-mock-url={given} would bypass the server that scheduler0-mock exec checks; use one of them")


def read_run_settings(config: pytest.Config, needs_profile_file: bool = True) -> None:
    """Reads the environment and the profile file before any test can change them."""
    names = ["profile_file", "profile", "execution_quota", "webhook_timeout", "webhook_hosts", *_FLASK_OPTIONS]
    fields: Dict[str, Any] = run_variables(config, names)
    for name, value in os.environ.items():
        if name.startswith(_PREFIX) and name not in _OWN_VARIABLES:
            fields["environment"].setdefault(name, value)
    if config.stash[EXEC]:
        fields["environment"]["SCHEDULER0_EXEC"] = json.dumps(config.stash[EXEC])
    if path := option(config, "profile_file"):
        is_given = command_line(config, "scheduler0_mock_profile_file")
        ini = config.inipath if ini_text(config, "scheduler0_mock_profile_file") and not is_given else None
        if is_given or ini or not was_read_by_exec(config, "profile_file"):
            path = os.path.join(ini.parent if ini else config.invocation_params.dir, path)
            source = fields["commandLine" if is_given else "environment"]
            source[_PREFIX + "PROFILE_FILE"] = ""
            if needs_profile_file or os.path.isfile(path):
                source[_PREFIX + "PROFILE_FILE"] = path
                fields["profileFile"] = base64.b64encode(_read_profile_file(path)).decode()
    config.stash[RUN_SETTINGS] = fields


def run_variables(config: pytest.Config, names: List[str]) -> Dict[str, Dict[str, str]]:
    """Returns the named options, grouped by source and keyed by the names of their environment variables.

    Values from the ini file are sent to the server as part of the environment.
    """
    fields: Dict[str, Dict[str, str]] = {"environment": {}, "commandLine": {}}
    for name in names:
        key = f"scheduler0_mock_{name}"
        given = command_line(config, key)
        source = "commandLine" if given else "environment"
        value: Any = given or _ini_or_variable(config, key) or ""
        fields[source][_PREFIX + name.upper()] = ",".join(value) if isinstance(value, list) else str(value)
    return fields


def with_source(config: pytest.Config, error: Exception) -> str:
    """Returns the server's message with the option or ini key that the user wrote. The server knows only variables."""
    variable, colon, rest = str(error).partition(":")
    key = variable.lower()
    if key not in [f"scheduler0_mock_{name}" for name in OPTIONS]:
        return str(error)
    if command_line(config, key):
        return f"--{key.replace('_', '-')}{colon}{rest}"
    return f"{key} in the ini file{colon}{rest}" if ini_text(config, key) else str(error)


def was_read_by_exec(config: pytest.Config, name: str) -> bool:
    """Whether `scheduler0-mock exec` has already applied this option's environment variable."""
    variable = _PREFIX + name.upper()
    return bool(config.stash.get(EXEC, {}).get("variables", {}).get(variable) == os.environ.get(variable))


def _read_profile_file(path: str) -> bytes:
    """A file that is not JSON stops the run before it starts. The server validates the settings."""

    def unique(pairs: List[Tuple[str, Any]]) -> Dict[str, Any]:
        fields: Dict[str, Any] = {}
        for name, value in pairs:
            if name in fields:
                raise ValueError(f"duplicate key {name!r}")
            fields[name] = value
        return fields

    try:
        with open(path, "rb") as file:
            content = file.read()
        if not isinstance(json.loads(content, object_pairs_hook=unique), dict):
            raise ValueError('expected an object such as {"profile": "server"}')
    except (OSError, ValueError) as error:
        raise pytest.UsageError(f"--scheduler0-mock-profile-file: {path}: {error}") from None
    return content


def option(config: pytest.Config, name: str) -> Optional[str]:
    """Returns an option from the command line, the ini file or the environment, in that order of precedence."""
    key = f"scheduler0_mock_{name}"
    return command_line(config, key) or _ini_or_variable(config, key)


def _ini_or_variable(config: pytest.Config, key: str) -> Optional[str]:
    return ini_text(config, key) or os.environ.get(key.upper()) or None


def command_line(config: pytest.Config, key: str) -> Any:
    """Returns a command-line option, even before conftest.py is imported, when parsing is still provisional."""
    return getattr(config.option, key, None) or getattr(getattr(config, "known_args_namespace", None), key, None)


def as_list(value: Any) -> List[str]:
    """Returns the names in a repeated option, a marker's list, or a string separated by commas or newlines."""
    values = value if isinstance(value, (list, tuple, set)) else [value or ""]
    return [name.strip() for each in values for name in re.split("[,\n]", str(each)) if name.strip()]


def accepted_differences(config: pytest.Config) -> List[str]:
    """Returns the differences accepted by `scheduler0-mock exec` or by this run's options, for the summary."""
    sources = [config.stash[EXEC].get("acceptDifferences"), option(config, "accept_difference")]
    return sorted({name for each in sources for name in as_list(each)})


def checked_api(config: pytest.Config) -> Optional[str]:
    """Returns the API that the run checks, or None if nothing has chosen one."""
    given: Optional[str] = command_line(config, "scheduler0_mock_api") or config.stash.get(EXEC, {}).get("api")
    return given or option(config, "api")


def environment_lines(config: pytest.Config) -> List[str]:
    """Returns the lines of the ini option `scheduler0_mock_environment`, or an empty list if it is off."""
    if command_line(config, "scheduler0_mock_keep_variables"):  # The command line overrides the ini file.
        return []
    lines = [line.strip() for line in ini_text(config, ENVIRONMENT).splitlines() if line.strip()]
    return [line for line in lines if line.lower() not in _OFF]


def has_gate(config: pytest.Config) -> bool:
    """Whether findings fail the tests of this run."""
    return any(is_on(option(config, name)) for name in GATES)


def is_judged(config: pytest.Config) -> bool:
    """Whether any finding can fail a test of this run. Grave ones do, unless strict mode is switched off."""
    return str(option(config, "strict")).lower() not in _OFF or has_gate(config)


def is_on(value: object) -> bool:
    return str(value).lower() in _ON


def _is_misspelt(switch: object) -> bool:
    return bool(switch) and str(switch).lower() not in _ON + _OFF


def check_switches(config: pytest.Config) -> None:
    """Validates the boolean options, so that a misspelt value does not turn a check off."""
    values = {name: option(config, name) for name in _SWITCHES}
    for name, value in {**values, "scoped_jobs": ini_text(config, SCOPED_JOBS)}.items():
        if _is_misspelt(value):
            raise pytest.UsageError(f"scheduler0_mock_{name}: {value!r} is not one of {', '.join(_ON + _OFF)}")
    if has_scoped_jobs(config) and not environment_lines(config) and not is_on(values["keep_variables"]):
        raise pytest.UsageError(f"{SCOPED_JOBS} needs {ENVIRONMENT}, without which no job is copied")


def limit_webhook_hosts(config: pytest.Config) -> None:
    """Gives the run's list to every `Server`, including those that fixtures and tests create themselves."""
    if hosts := option(config, "webhook_hosts"):
        from ..server import Server

        if not as_list(hosts):
            raise pytest.UsageError("scheduler0_mock_webhook_hosts: the list is empty; localhost allows no other host")
        patch = pytest.MonkeyPatch()
        patch.setattr(Server, "_webhook_hosts", ",".join(as_list(hosts)))
        config.add_cleanup(patch.undo)


def check_tls(config: pytest.Config, url: str) -> None:
    """Fails the test if the run asks for TLS, but uses a server that the plugin has not started and that has none."""
    if not url.startswith("https:") and is_on(option(config, "tls")):
        fail(
            f"scheduler0_mock_tls is on, but the server is {url}; give --tls to `scheduler0-mock exec`, "
            "an https URL to --scheduler0-mock-url, or tls=True to your own Server"
        )


def has_scoped_jobs(config: pytest.Config) -> bool:
    return is_on(ini_text(config, SCOPED_JOBS))


def is_strict(item: pytest.Item) -> bool:
    return is_switched_on("strict", marked(item), item.config)


def is_switched_on(name: str, options: Dict[str, Any], config: pytest.Config) -> bool:
    """Whether a boolean option is on. The test's value overrides the run's."""
    value = options[name] if name in options else option(config, name)
    if _is_misspelt(value):
        fail(f"{name}={value!r}: expected True or False")
    return is_on(value)


def marked(item: pytest.Item) -> Dict[str, Any]:
    """Merges the keywords of a test's markers. The closest marker wins, but accepted differences add up."""
    values: Dict[str, Any] = {}
    for marker in nearest_first(item):
        if marker.args:
            fail(f"the marker scheduler0_mock takes only keyword arguments, such as now={START!r}")
        for name, value in marker.kwargs.items():
            choose(name, MARKER + SETTINGS, f"the marker scheduler0_mock has no option {name}")
            if name == "accept_difference":
                values[name] = values.get(name, []) + as_list(value)
            values.setdefault(name, value)
    choose(values.get("clock", "frozen"), CLOCKS, f"clock={values.get('clock')!r}")
    return values


def choose(word: str, known: List[str], wrong: str) -> None:
    """Fails the test if `word` is not in `known`, and suggests the closest match."""
    if word not in known:
        near = get_close_matches(str(word), known, 1, 0.5)
        fail(f"{wrong}: " + (f"did you mean {near[0]}?" if near else f"expected one of {', '.join(known)}"))


def fail(words: object) -> NoReturn:
    """Fails the test without a traceback, because this package's frames would not help the user."""
    raise pytest.fail.Exception(printable(f"scheduler0-mock: {words}"), pytrace=False) from None
