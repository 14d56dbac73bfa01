import os
import subprocess
import sys
from pathlib import Path

import pytest


@pytest.fixture
def backupctl(scheduler0_mock, tmp_path):
    def run(command, **databases):
        plan = tmp_path / "backups.toml"
        lines = "".join(f"{name} = {at}\n" for name, at in databases.items())
        plan.write_text(f"project = 123\nexecutor = 456\n[databases]\n{lines}")
        result = subprocess.run(
            [sys.executable, Path(__file__).with_name("backupctl.py"), command, plan,
             "--not-before", scheduler0_mock.now.isoformat()],
            env={**os.environ, **scheduler0_mock.environment}, capture_output=True, text=True, timeout=60)
        assert result.returncode == 0, result.stderr
        return result.stdout

    return run


@pytest.fixture
def backed_up(scheduler0_mock):
    return lambda: [call.json["job"]["data"] for call in scheduler0_mock.sink("quickstart").received()]
