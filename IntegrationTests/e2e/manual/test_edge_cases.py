"""The recipes of docs/guides/edge-cases.md, run as they are written."""

import os
import re
import subprocess

import pytest
from support.checkout import ROOT

from scheduler0_mock import Server

GUIDE = (ROOT / "docs/guides/edge-cases.md").read_text()


@pytest.mark.parametrize("number", range(4))
def test_a_recipe_fails_as_described_and_its_recording_replays(tmp_path, number):
    seed = tmp_path / "seed.yaml"
    attach, *commands = re.findall(r"```bash\n(.*?)```", GUIDE, re.S)
    seed.write_text(re.findall(r"```yaml\n(.*?)```", GUIDE, re.S)[number])
    lines = [line.partition("  # ") for line in (commands[number] + attach).splitlines()]
    script = [re.search(r"^api\(\).*", GUIDE, re.M)[0]] + [f"{line[0]}\nprintf '\\0'" for line in lines]
    with Server(seed_file=seed, api_level="1.0") as server:
        variables = {**os.environ, "W": server.url, "SCHEDULER0_BASE_URL": server.url, "no_proxy": "127.0.0.1"}
        done = subprocess.run(
            ["bash", "-ec", "\n".join(script)], cwd=tmp_path, env=variables, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    outputs = done.stdout.split("\0")
    for (command, _, expected), output in zip(lines, outputs):
        assert expected in output, command
    assert re.search(r"^1 .* api +(GET|POST) /api/v1/\S+ +\d{3}(, fault .*)?$", outputs[-3], re.M), outputs[-3]
