"""The Dockerfile's last stage without Docker: the program in an empty root, as process 1 and as the image's user.

All containers of a test share a network namespace that has only loopback, so nothing can reach them from outside.
"""

import json
import re
import shutil
import signal
import subprocess
import sys
from contextlib import ExitStack
from pathlib import Path

import pytest
import yaml
from support.checkout import ROOT

pytestmark = pytest.mark.extra

STAGE = (ROOT / "Dockerfile").read_text().partition("FROM scratch\n")[2]
INSTRUCTIONS = dict(re.findall(r"^(\w+) (.*)", STAGE, re.MULTILINE))
ENV = {"PATH": "/usr/local/bin:/usr/bin:/bin", **dict(re.findall(r"^ENV (\w+)=(\S+)$", STAGE, re.MULTILINE))}
ENTRYPOINT, CMD = json.loads(INSTRUCTIONS["ENTRYPOINT"]), json.loads(INSTRUCTIONS["CMD"])
HEALTHCHECK = json.loads(INSTRUCTIONS["HEALTHCHECK"].partition(" CMD ")[2])
#: Brings loopback up with SIOCSIFFLAGS, and keeps the namespace until its input is closed.
NETWORK = """
import fcntl, socket, struct, sys
fcntl.ioctl(socket.socket(), 0x8914, struct.pack("16sH22x", b"lo", 1))
print("up", flush=True)
sys.stdin.read()
"""
#: A server that listens only on 127.0.0.1 does not respond here, as it would not at a published port.
OUTSIDE = "http://127.0.0.2"
PIPES = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT, "text": True}


@pytest.fixture(scope="module")
def root(program, tmp_path_factory):
    """The image's files. A debug build also needs its shared libraries."""
    probe = "unshare --user --map-root-user --net --pid --fork --mount-proc nsenter --version"
    if subprocess.run(probe, shell=True, capture_output=True).returncode:
        pytest.skip("user namespaces are not allowed here, or unshare and nsenter are missing")
    root = tmp_path_factory.mktemp("image")
    libraries = re.findall(r"(/\S+) \(0x", subprocess.run(["ldd", program], **PIPES).stdout)
    folder = re.search(r"release/scheduler0-mock (\S+)/$", STAGE, re.MULTILINE)[1]
    for source, target in [(program, f"{folder}/scheduler0-mock"), *zip(libraries, libraries)]:
        (root / target[1:]).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(source, root / target[1:])
    for name in ["/proc", INSTRUCTIONS["WORKDIR"]]:
        (root / name[1:]).mkdir()
    root.chmod(0o555)
    yield root
    root.chmod(0o755)


class Containers:
    def __init__(self, root, stack):
        self._stack = stack
        command = ["unshare", "--user", "--map-root-user", "--net", sys.executable, "-c", NETWORK]
        network = stack.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, **PIPES))
        assert network.stdout.readline() == "up\n"
        user, group = INSTRUCTIONS["USER"].split(":")
        self._prefix = [
            "nsenter", f"--target={network.pid}", "--user", "--net", "--preserve-credentials",
            "unshare", f"--map-user={user}", f"--map-group={group}", "--pid", "--kill-child", "--mount-proc",
            f"--root={root}", f"--wd={INSTRUCTIONS['WORKDIR']}",
        ]

    def start(self, *arguments, until="listening on", **variables):
        """As `docker run`. It returns at the first line of output that contains `until`."""
        command = [*self._prefix, *ENTRYPOINT, *(arguments or CMD)]
        process = self._stack.enter_context(subprocess.Popen(command, env={**ENV, **variables}, **PIPES))
        self._stack.callback(process.kill)
        output = ""
        while until not in output:
            output += (line := process.stdout.readline())
            assert line, output
        return process

    def run(self, *command, **variables):
        """As `docker exec`. It returns the output of a command that succeeds."""
        done = subprocess.run([*self._prefix, *command], env={**ENV, **variables}, timeout=60, **PIPES)
        assert done.returncode == 0, done.stdout
        return done.stdout


@pytest.fixture
def containers(root):
    with ExitStack() as stack:
        yield Containers(root, stack)


def stop(container, number=signal.SIGTERM):
    """Signals the container's first process, and returns its exit code."""
    first = Path(f"/proc/{container.pid}/task/{container.pid}/children").read_text().strip()
    assert re.search(r"^NSpid:.*\t1$", Path(f"/proc/{first}/status").read_text(), re.MULTILINE)
    subprocess.run(["sh", "-c", f"kill -{number:d} {first}"], check=True)
    return container.wait(timeout=30)


@pytest.mark.parametrize("variables", [{}, {"SCHEDULER0_MOCK_PORT": "9090", "SCHEDULER0_MOCK_ADMIN_TOKEN": "hush"}])
def test_the_default_command_is_healthy_reachable_and_stops(containers, variables):
    server = containers.start(**variables)
    containers.run(*HEALTHCHECK, **variables)
    assert "real" in containers.run(*ENTRYPOINT, "status", **variables)
    port = variables.get("SCHEDULER0_MOCK_PORT", INSTRUCTIONS["EXPOSE"])
    containers.run(*ENTRYPOINT, "healthcheck", "--url", f"{OUTSIDE}:{port}")
    assert stop(server) == 0


def test_the_service_of_compose_stays_healthy_under_a_fault_and_its_recording_replays(containers):
    command = yaml.safe_load((ROOT / "compose.yaml").read_text())["services"]["scheduler0"]["command"]
    server = containers.start(*command)
    assert "1.2" in containers.run(*ENTRYPOINT, "status")
    containers.run(*ENTRYPOINT, "faults", "on", "starting")
    containers.run(*HEALTHCHECK)
    assert stop(server) == 0
    server = containers.start(*command)
    assert "starting" in containers.run(*ENTRYPOINT, "status")
    containers.run(*HEALTHCHECK)
    containers.run(*ENTRYPOINT, "save", "bug.json")
    assert stop(server) == 0
    replay = containers.start("replay", "bug.json", "--serve")
    assert "starting" in containers.run(*ENTRYPOINT, "status", "--url", f"{OUTSIDE}:{INSTRUCTIONS['EXPOSE']}")
    assert stop(replay) == 0


@pytest.mark.parametrize("number", [signal.SIGTERM, signal.SIGINT])
def test_commands_that_wait_end_at_a_signal(containers, number):
    containers.start()
    assert stop(containers.start("tail", until="Following"), number) == 128 + number
    # The warning about the repeated option shows that the program has started.
    wait = containers.start("wait", "--url", f"{OUTSIDE}:9", "--timeout=1m", "--timeout=2m", until="given twice")
    assert stop(wait, number) == 128 + number


def test_the_proxy_listens_only_on_loopback_although_the_image_sets_the_host(containers):
    proxy = containers.start("proxy", "--target", f"{OUTSIDE}:7070", until="proxying http://127.0.0.1:")
    assert stop(proxy) == 0
