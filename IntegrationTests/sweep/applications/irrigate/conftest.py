import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

HEADER = 'project = 123\nexecutor = 456\ntimezone = "Europe/Madrid"\n'


@pytest.fixture
def irrigate(scheduler0_mock, tmp_path):
    def run(command, zones=""):
        plan = tmp_path / "plan.toml"
        plan.write_text(HEADER + zones)
        env = {**os.environ, "SCHEDULER0_BASE_URL": scheduler0_mock.url, "SCHEDULER0_API_KEY": "api-key",
               "SCHEDULER0_API_SECRET": "api-secret", "SCHEDULER0_ACCOUNT_ID": "123"}
        tool = Path(__file__).with_name("irrigate.py")
        done = subprocess.run([sys.executable, tool, command, plan, "--now", scheduler0_mock.now.isoformat()],
                              env=env, capture_output=True, text=True, timeout=90)
        assert done.returncode == 0, done.stderr
        return done.stdout

    return run


@pytest.fixture
def waterings(scheduler0_mock):
    def received():
        orders = [json.loads(hook.json["job"]["data"]) for hook in scheduler0_mock.sink("quickstart").received()]
        return sorted((order["zone"], order["minutes"]) for order in orders)

    return received
