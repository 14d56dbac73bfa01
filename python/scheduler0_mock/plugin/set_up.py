"""Converts the options of the run and of a test into request bodies. The server interprets them."""

import sys
from typing import Any

import pytest

from ..control import as_json, members, rfc3339, with_http_headers
from ..flask_settings import normalized
from ..server import Server
from .options import GATES, RUN_SETTINGS, SETTINGS, as_list, is_switched_on, run_variables


def options_of_run(config: pytest.Config) -> dict[str, Any]:
    """Returns the settings that were read when pytest started, with the current strict-mode options.

    Those are read again because a fixture may have set their environment variables.
    """
    fields = config.stash.get(RUN_SETTINGS, {})  # A server can start before pytest is configured.
    current = run_variables(config, [*GATES, "accept_difference", "api"])
    return {source: {**fields.get(source, {}), **variables} for source, variables in current.items()}


def strict_options(config: pytest.Config, keywords: dict[str, Any]) -> dict[str, Any]:
    """The marker's keywords that also apply to the worlds that a test shares with others."""
    options: dict[str, Any] = {"acceptDifferences": as_list(keywords.get("accept_difference"))}
    if "strict" in keywords:
        options["strict"] = is_switched_on("strict", keywords, config)
    return options


def set_up_request(config: pytest.Config, keywords: dict[str, Any]) -> dict[str, Any]:
    """Returns the body of `PUT test` as JSON values, which share nothing with `keywords`.

    The sweep begins a variant itself, because it also has work to do in this process.
    """
    options = members(normalized({name: keywords.get(name) for name in [*SETTINGS, "clock", "now"]}))
    if "apiLevel" in options:
        options["apiLevel"] = str(options["apiLevel"])
    if "now" in options:
        options["now"] = rfc3339(options["now"])
    faults = keywords.get("faults", {})
    if not isinstance(faults, dict):
        faults = {name: {} for name in ([faults] if isinstance(faults, str) else faults)}
    options["faults"] = {name: members(with_http_headers(parameters)) for name, parameters in faults.items()}
    options["syncTime"] = is_switched_on("sync_time", keywords, config)
    options["accept"] = as_list(keywords.get("accept"))
    request = {
        **options_of_run(config),
        "profileFile": config.stash[RUN_SETTINGS].get("profileFile"),
        "options": as_json({**options, **strict_options(config, keywords)}),
        "seedFollows": "seed" in keywords,
        "sweep": as_json(keywords.get("sweep")),
        "counted": keywords.get("audit", True),
    }
    if "now" in keywords and keywords["now"] is None:  # The test wants the server's time.
        request["clock"] = {"mode": keywords.get("clock", "frozen")}
    if _is_debugging(config) and not config.getoption("scheduler0_mock_webhook_timeout"):
        request["settings"] = [{"webhookTimeout": "none"}]
    return request


def _is_debugging(config: pytest.Config) -> bool:
    """Whether a debugger is in use. A trace function alone does not prove it, because coverage installs one too."""
    if config.getoption("usepdb", False) or config.getoption("trace", False):
        return True
    bdb, pydevd = sys.modules.get("bdb"), sys.modules.get("pydevd")  # PyCharm and VS Code use pydevd.
    if bdb and isinstance(getattr(sys.gettrace(), "__self__", None), bdb.Bdb):
        return True
    if pydevd and pydevd.get_global_debugger():
        return True
    monitoring = getattr(sys, "monitoring", None)
    return bool(monitoring and monitoring.get_tool(monitoring.DEBUGGER_ID))


def settings_of_run(config: pytest.Config, server: Server) -> Any:
    """The settings that a test without a marker gets, for a world that belongs to no test."""
    return server._control("POST", "test/settings", config.stash[RUN_SETTINGS])
