"""The plugin's entry point. Every pytest run loads it, so it must work with any version of pytest."""

import pytest

if hasattr(pytest, "StashKey"):  # Since pytest 7.
    from .plugin.fixtures import *  # noqa: F403

    pytest_plugins = [
        "scheduler0_mock.plugin.variables",
        "scheduler0_mock.plugin.header",
        "scheduler0_mock.plugin.run_report",
        "scheduler0_mock.plugin.other_servers",
        "scheduler0_mock.plugin.sync_time",
        "scheduler0_mock.plugin.early_world",
        "scheduler0_mock.plugin.recordings",
        "scheduler0_mock.sweep.plugin",
    ]
else:
    pytest_plugins = ["scheduler0_mock.plugin.unsupported_pytest"]
