"""The line of pytest's header that names the profile."""

import json
from contextlib import suppress
from pathlib import Path

import pytest

from .options import EXEC, command_line, option


def pytest_report_header(config: pytest.Config) -> str:
    """Most runs start their server later, so this repeats the server's choice of the default."""
    from ..sdk import sdk_level

    given = config.stash[EXEC]
    default = "lenient" if (given.get("apiLevel") or sdk_level()) == "1.0" else "realistic"
    of_file = None
    if path := option(config, "profile_file"):
        with suppress(OSError, ValueError, AttributeError):  # The plugin reports a wrong file.
            of_file = json.loads(Path(path).read_bytes()).get("profile")
    of_command = command_line(config, "scheduler0_mock_profile")
    chosen = of_command or given.get("profile") or option(config, "profile") or of_file
    remark = ", unless the server has chosen another" if option(config, "url") and not (chosen or given) else ""
    return f"scheduler0-mock: profile {chosen or default}{remark}"
