import os
import shlex
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[2]
collect_ignore = ["applications"]


@pytest.fixture
def run_pytest(tmp_path):
    """Runs pytest in `tmp_path` with this checkout's plugin and no others than those named."""
    program = Path(os.environ.get("SCHEDULER0_MOCK_BINARY", ROOT / ".build/debug/scheduler0-mock")).resolve()

    def run(*arguments, plugins=()):
        environment = {
            **os.environ,
            "PYTHONPATH": str(ROOT / "python"),
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
            "PYTEST_ADDOPTS": shlex.join(f"-p{name}" for name in ("scheduler0_mock.pytest_plugin", *plugins)),
            "SCHEDULER0_MOCK_BINARY": str(program),
        }
        command = [sys.executable, "-m", "pytest", "-q", *arguments]
        return subprocess.run(
            command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False, timeout=900
        )

    return run
