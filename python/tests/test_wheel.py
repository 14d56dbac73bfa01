"""What the installed wheel provides besides the plugin."""

import subprocess
import sys
from importlib import metadata

import pytest


def test_the_module_runs_the_program_and_returns_its_exit_code():
    command = [sys.executable, "-m", "scheduler0_mock", "exec", "--", "sh", "-c", "echo $SCHEDULER0_ACCOUNT_ID; exit 7"]
    done = subprocess.run(command, capture_output=True, text=True)
    assert (done.returncode, done.stdout) == (7, "123\n")


def test_the_module_names_a_missing_program(monkeypatch, tmp_path):
    monkeypatch.setenv("SCHEDULER0_MOCK_BINARY", str(tmp_path / "missing"))
    done = subprocess.run([sys.executable, "-m", "scheduler0_mock"], capture_output=True, text=True)
    assert done.returncode == 1
    assert str(tmp_path / "missing") in done.stderr
    assert "Traceback" not in done.stderr


@pytest.mark.skipif(sys.platform != "linux", reason="system libraries are linked statically only on Linux")
def test_the_licences_of_linked_libraries_are_included():
    notices = metadata.distribution("scheduler0-mock").read_text("licenses/NOTICES")
    for text in ("GNU LESSER GENERAL PUBLIC LICENSE", "CNIOLLHTTP/LICENSE", "swift-crypto", "libyaml", "zlib"):
        assert text in notices
    assert "LGPL-2.1-or-later" in metadata.metadata("scheduler0-mock")["License-Expression"]
