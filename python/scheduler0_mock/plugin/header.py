"""The line of pytest's header that names the profile."""

import pytest

from .options import EXEC, command_line, option


def pytest_report_header(config: pytest.Config) -> str:
    """Most runs start their server later, so this repeats the server's choice of the default."""
    from ..sdk import sdk_level

    given = config.stash[EXEC]
    default = "lenient" if (given.get("apiLevel") or sdk_level()) == "1.0" else "realistic"
    chosen = command_line(config, "scheduler0_mock_profile") or given.get("settings", {}).get("profile")
    chosen = chosen or option(config, "profile")
    if not chosen and (option(config, "profile_file") or option(config, "url")):
        return f"scheduler0-mock: profile {default}, unless the profile file or the server has chosen another"
    return f"scheduler0-mock: profile {chosen or default}"
