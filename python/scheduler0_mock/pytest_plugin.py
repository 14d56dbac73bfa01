"""What pytest loads in every run, whatever its version."""

import pytest

if hasattr(pytest, "StashKey"):  # Since pytest 7.
    from .fixtures import *  # noqa: F403

    pytest_plugins = [f"scheduler0_mock.{name}" for name in ("run_report", "sync_time", "recordings", "sweep_plugin")]
else:
    pytest_plugins = ["scheduler0_mock.unsupported_pytest"]
