"""Every long-running command, with every way to stop it."""

import contextlib
import ctypes
import fcntl
import json
import os
import shutil
import signal
import subprocess
import sys
import termios
import threading
import time
from pathlib import Path

import pytest
import requests
from support.cluster_stand_in import KEY, gateway, rows
from support.terminal import open_terminal

from scheduler0_mock import Server

REPORT = "--report=json=report.json"


class Running:
    """The program as the first process of a terminal."""

    def __init__(self, command, hangup):
        def attach():
            signal.signal(signal.SIGINT, signal.SIG_DFL)
            signal.signal(signal.SIGHUP, hangup)
            fcntl.ioctl(0, termios.TIOCSCTTY, 0)

        ours, theirs = open_terminal(200)
        self.terminal, self.output = os.fdopen(ours, "r+b", buffering=0), b""
        streams = {"stdin": theirs, "stdout": theirs, "stderr": theirs}
        self.process = subprocess.Popen(command, **streams, start_new_session=True, preexec_fn=attach)
        os.close(theirs)
        self.deadline = threading.Timer(120, self.process.kill)
        self.deadline.start()

    def until(self, text):
        while text.encode() not in self.output:
            self.output += self.terminal.read(65536)
        return self

    def until_asleep(self):
        """Waits until the terminal's processes all sleep. A shell or `timeout` that is starting can lose a signal."""
        while self.process.poll() is None and set(self.states()) != {"S"}:
            time.sleep(0.01)
        return self

    def states(self):
        for process in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):  # That process has just ended.
                stat = Path("/proc", process, "stat").read_bytes()
                state, _, _, session = stat.rpartition(b")")[2].decode().split()[:4]
                if int(session) == self.process.pid:
                    yield state

    def exit_code(self):
        with contextlib.suppress(OSError):
            while not self.terminal.closed and self.terminal.read(65536):
                pass
        return self.process.wait()


@pytest.fixture
def start(program, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    started = []

    def run(*arguments, hangup=signal.SIG_DFL, shell=()):
        started.append(Running([*shell, program, *arguments], hangup))
        return started[-1]

    yield run
    for each in started:
        each.deadline.cancel()
        each.process.kill()
        each.process.wait()
        each.terminal.close()


# Each way to stop returns the signal that it causes.


def ctrl_c(running):
    running.terminal.write(b"\x03")
    return signal.SIGINT


def kill(running):
    running.process.terminate()
    return signal.SIGTERM


def closed_terminal(running):
    running.terminal.close()
    return signal.SIGHUP


def timeout(running):
    kill(running)
    time.sleep(0.01)  # Or the system would merge the two signals.
    os.killpg(running.process.pid, signal.SIGTERM)
    return signal.SIGTERM


def npm_run(running):
    ctrl_c(running)
    time.sleep(0.01)
    running.process.send_signal(signal.SIGINT)
    return signal.SIGINT


def code_after(stop, code):
    """After a typed Ctrl-C, the program ends by that signal. A shell reports 130, and ends its script."""
    return -signal.SIGINT if stop in (ctrl_c, npm_run) else code


# Each command is started and stopped, and must have lost nothing.


def serve(name, start, stop, _world):
    running = start(name, "--port=0", "--database=dev.db", "--ready-file=url").until("listening")
    requests.post(f"{Path('url').read_text()}/__admin/jobs", json={"spec": "@daily", "data": "fern"})
    stop(running)
    assert running.exit_code() == 0
    with Server(database=Path(shutil.copy("dev.db", "copy.db")).resolve()) as copy:
        assert [job["data"] for job in copy.world().state()["jobs"]] == ["fern"]


def replay(name, start, stop, world):
    Path("bug.json").write_text(json.dumps(world.call("GET", "recording")))
    stop(running := start(name, "bug.json", "--serve").until("listening"))
    assert running.exit_code() == 0


def proxy(name, start, stop, world):
    stop(running := start(name, "--url", world.url, "--listen=127.0.0.1:0", REPORT).until("proxying"))
    assert running.exit_code() == 0
    assert json.loads(Path("report.json").read_text())["findings"] == []


def tail(name, start, stop, world):
    number = stop(running := start(name, "--url", world.url).until("Following"))
    assert running.exit_code() == -number


def wrapper(name, start, stop, _world):
    running = start(name, REPORT, "--", "sh", "-c", "echo $$ >pid; echo begun >/dev/tty; exec sleep 200")
    number = stop(running.until("begun\r\n"))
    assert running.exit_code() == code_after(stop, 128 + number)
    assert json.loads(Path("report.json").read_text())["interrupted"]
    assert not Path("/proc", Path("pid").read_text().strip()).exists()


@contextlib.contextmanager
def stalled(start, world, *command):
    """Yields the command once it has created a project. It gets no further response until the event is set."""
    has_project, waits, goes_on = threading.Event(), threading.Event(), threading.Event()

    def respond(request):
        if has_project.is_set():
            waits.set()
            goes_on.wait(120)
        response = request.send(world.url)
        if request.path.endswith("/projects") and response.status == 201:
            has_project.set()
        return response

    with gateway(respond) as server:
        running = start(*command, "--url", server.url, *KEY)
        try:
            assert waits.wait(120)
            yield running, goes_on
        finally:
            goes_on.set()


def suite(name, start, stop, world):
    options = ["--only=projects", REPORT] if name == "contract" else ["--output=profile.json"]
    with stalled(start, world, name, *options) as (running, goes_on):
        stop(running)
        goes_on.set()
        assert running.exit_code() == code_after(stop, 130)
    for account in world.state()["accounts"]:
        assert "contract" not in json.dumps(rows(world.url, account["id"]))
    assert os.listdir() == (["report.json"] if name == "contract" else [])


COMMANDS = {
    "serve": serve, "replay": replay, "proxy": proxy, "tail": tail, "exec": wrapper, "sweep": wrapper,
    "contract": suite, "calibrate": suite,
}


@pytest.fixture(scope="module")
def server():
    with Server() as running:
        yield running


@pytest.fixture
def world(server):
    server.world().reset()
    return server.world()


@pytest.mark.parametrize("stop", [ctrl_c, kill, closed_terminal, timeout, npm_run])
@pytest.mark.parametrize("name", COMMANDS)
def test_a_stop_loses_nothing(name, stop, start, world):
    COMMANDS[name](name, start, stop, world)


def test_a_second_ctrl_c_ends_the_suite_without_its_clean_up(start, world):
    with stalled(start, world, "contract", "--only=projects", REPORT) as (running, _):
        ctrl_c(running)
        ctrl_c(running.until("interrupt again"))
        assert running.exit_code() == -signal.SIGINT
    assert os.listdir() == []


COUNTER = """
import signal, sys, time
signals = []
signal.signal(signal.SIGINT, lambda *_: signals.append(1))
print("begun", flush=True)
while not signals:
    time.sleep(0.01)
time.sleep(0.3)
sys.exit(len(signals))
"""


@pytest.mark.parametrize("prefix", [[], ["setsid", "--wait"]], ids=["plain", "own-group"])
def test_one_ctrl_c_reaches_the_command_once_and_its_own_code_is_passed_on(start, prefix):
    ctrl_c(running := start("exec", "--", *prefix, sys.executable, "-c", COUNTER).until("begun").until_asleep())
    assert running.exit_code() == 1


def test_ctrl_c_reaches_a_command_under_timeout(start):
    command = ["timeout", "100", "sh", "-c", "echo begun; sleep 90; touch finished"]
    ctrl_c(running := start("exec", "--", *command).until("begun").until_asleep())
    assert running.exit_code() != 0 and os.listdir() == []


@pytest.mark.parametrize("name", ["exec", "sweep"])
def test_ctrl_c_ends_the_calling_script(start, name):
    loop = ["bash", "-c", 'for round in 1 2; do touch $round; "$@"; done', "bash"]
    ctrl_c(running := start(name, "--", "sh", "-c", "echo begun >/dev/tty; exec sleep 90", shell=loop).until("begun"))
    assert running.exit_code() == -signal.SIGINT and os.listdir() == ["1"]


def signal_thread(process):
    """The ID of the thread that waits for signals. It is the only one that blocks some signals, but not SIGINT."""
    for thread in Path(f"/proc/{process.pid}/task").iterdir():
        with contextlib.suppress(OSError):  # Another thread has just ended.
            blocked = int((thread / "status").read_text().split("SigBlk:")[1].split()[0], 16)
            if blocked and not blocked & 1 << (signal.SIGINT - 1):
                return int(thread.name)
    raise AssertionError("no thread waits for signals")


@contextlib.contextmanager
def held(thread):
    """Keeps one thread from running, as a busy machine can."""
    seize, interrupt, detach, any_thread = 0x4206, 0x4207, 17, 0x40000000

    def ptrace(request):
        return ctypes.CDLL(None).ptrace(request, thread, None, None) == 0

    assert ptrace(seize) and ptrace(interrupt), "this test needs ptrace"
    os.waitpid(thread, any_thread)
    try:
        yield
    finally:
        if not ptrace(detach):  # The program has ended.
            os.waitpid(thread, any_thread)


@pytest.mark.parametrize(
    ("stop", "code", "sigurgs"), [(ctrl_c, -signal.SIGINT, 0), (timeout, 143, 0), (timeout, 143, 3)])
def test_a_stop_that_ends_the_command_first_is_not_missed(start, stop, code, sigurgs):
    running = start("exec", REPORT, "--", "sh", "-c", "echo begun; exec sleep 90").until("begun").until_asleep()
    for _ in range(sigurgs):
        running.process.send_signal(signal.SIGURG)
        time.sleep(0.2)
    with held(signal_thread(running.process)):
        stop(running)
        time.sleep(0.5)
    assert running.exit_code() == code
    assert json.loads(Path("report.json").read_text())["interrupted"]


def test_the_command_of_exec_has_no_blocked_signal(cli):
    script = "import signal; print(len(signal.pthread_sigmask(signal.SIG_BLOCK, [])))"
    assert cli("exec", "--", sys.executable, "-c", script).stdout == "0\n"


def test_a_program_that_sends_sigint_sees_the_exit_code(start):
    running = start("exec", "--", "sh", "-c", "echo begun; exec sleep 90").until("begun")
    running.process.send_signal(signal.SIGINT)
    assert running.exit_code() == 130


def test_serve_obeys_nohup(start):
    running = start("serve", "--port=0", "--ready-file=url", hangup=signal.SIG_IGN).until("listening")
    closed_terminal(running)
    assert start("status", "--url", Path("url").read_text()).exit_code() == 0


@pytest.mark.parametrize("command", [["exec"], ["sweep", "--variant=webhook-twice"]], ids=["exec", "sweep"])
def test_a_wrapper_and_its_command_obey_nohup(start, command):
    running = start(*command, "--", "sh", "-c", "kill -HUP $PPID $$; sleep 0.1; exit 7", hangup=signal.SIG_IGN)
    assert running.exit_code() == 7


@pytest.mark.parametrize("no_color", ["", "1"])
def test_the_suite_obeys_no_color(start, world, monkeypatch, no_color):
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setenv("NO_COLOR", no_color)
    running = start("contract", "--url", world.url, *KEY, "--only=health").until("GREEN")
    assert (b"\x1b[32m" in running.output) == (not no_color)
