"""A server process that never outlives who started it."""

import errno
import os
import selectors
import signal
import subprocess
import tempfile
from datetime import date, timedelta
from typing import IO, Any, Dict, List, Optional
from urllib.parse import quote

from . import observers, trust
from .binary import find_program
from .control import as_json
from .errors import ServerError
from .files import real_files
from .flask_settings import normalized
from .forwarding import close_receiver, close_receivers_of_server
from .sdk import sdk_level
from .world import World

# pytest shows the line of the test, not those of this file.
__tracebackhide__ = True
START_LIMIT_SECONDS = 15
STOP_LIMIT_SECONDS = 6
#: The program must have the minor version of this package.
MINOR_VERSION = "0.15"
FAULTS_VARIABLE = "SCHEDULER0_MOCK_FAULTS"
_HOSTS_VARIABLE = "SCHEDULER0_MOCK_WEBHOOK_HOSTS"


class Server:
    """`scheduler0-mock serve` on a free port, or a server that runs already.

    Options are those of `serve`: `Server(seed_file="seed.json", strict_contract=True)`. The API level is that of the
    installed SDK by default, and `webhook_hosts` is that of pytest's option or of SCHEDULER0_MOCK_WEBHOOK_HOSTS.
    """

    _observer: Optional[observers.Observer] = None
    #: The list of the pytest run.
    _webhook_hosts: Optional[str] = None

    def __init__(
        self, *, url: Optional[str] = None, token: Optional[str] = None, binary: Optional[str] = None, port: int = 0,
        **options: Any,
    ) -> None:
        if url and "://" not in url:
            url = f"http://{url}"
        #: Of its default world; empty until the server is started.
        self.url = (url or "").rstrip("/").removesuffix("/api/v1")
        self._token = token or options.get("admin_token")
        self._is_ours = url is None
        self._binary = binary
        self._api_level = options.get("api_level")
        self._options = {"port": port, "api_level": None if options.get("profile_file") else sdk_level(), **options}
        if options.get("webhook_hosts") is None:
            self._options["webhook_hosts"] = self._webhook_hosts or os.environ.get(_HOSTS_VARIABLE) or None
        elif isinstance(options["webhook_hosts"], (list, tuple)):
            self._options["webhook_hosts"] = ",".join(options["webhook_hosts"]) or "localhost"
        self._process: Optional["subprocess.Popen[bytes]"] = None
        self._log: Optional[IO[bytes]] = None
        self._last_log = ""
        self._starter = 0
        #: What the name of each world gets on a server that xdist workers share, and the names that have got it.
        self._suffix = ""
        self._suffixed: Dict[str, str] = {}

    def world(self, name: Optional[str] = None) -> World:
        """The world of that name, which is made at its first use; without a name, the default world."""
        if name and name != "default" and self._suffix:
            name = self._suffixed.setdefault(name, name + self._suffix)
        world = self._world(name)
        if observer := self._observer or observers.default:
            observer.used(self, name or "default")
        return world

    def _control(self, method: str, path: str, body: Any = None) -> Any:
        """A call about the server, not about a world."""
        return self._world(None).call(method, path, body)

    def _world(self, name: Optional[str]) -> World:
        if not self.url:
            raise ServerError("the server is not started: use it in a `with`, or call start()")
        path = f"/worlds/{quote(name, safe='')}" if name else ""
        return World(self.url + path, self._token, self._explain, self._api_level)

    def drop(self, name: str) -> None:
        """Forgets a world."""
        name = self._suffixed.get(name, name)
        self._world(None).call("DELETE", f"worlds/{quote(name, safe='')}", taken=(404,))
        close_receiver(self._world(name).url)

    @property
    def is_running(self) -> bool:
        """False before `start`, after `stop`, and when a server started here has ended."""
        return bool(self.url) and not self._has_ended()

    @property
    def ca_file(self) -> Optional[str]:
        """The path of the certificate that HTTPS clients must trust; None without TLS, or for a remote server."""
        return trust.ca_file(self.url)

    @property
    def pid(self) -> Optional[int]:
        """The process ID of a server started here."""
        return self._process.pid if self._process else None

    @property
    def log(self) -> str:
        """What a server started here has logged since its last start. It stays available after `stop`."""
        if not self._log or self._log.closed:
            return self._last_log
        # The server writes at the file's position, which a plain read would move.
        descriptor = self._log.fileno()
        with real_files():
            return os.pread(descriptor, os.fstat(descriptor).st_size, 0).decode(errors="replace")

    def start(self) -> "Server":
        """Starts the server, also anew where it has ended."""
        if self._has_ended():
            self.stop()
        if self._is_ours and not self._process:
            with real_files():
                self._launch(find_program(self._binary))
        if self._options.get("no_admin"):
            return self
        self._check_version()
        if not self._is_ours and (hosts := self._options["webhook_hosts"]):
            variables = {_HOSTS_VARIABLE: hosts, "SCHEDULER0_EXEC": os.environ.get("SCHEDULER0_EXEC", "")}
            self._control("POST", "test/settings", {"environment": variables})  # It fails if the server allows more.
        if self._options.get("profile_file"):
            self._api_level = self._api_level or self._control("GET", "settings")["apiLevel"]
        if observer := self._observer or observers.default:
            observer.started(self)
        return self

    def stop(self) -> Optional[int]:
        """Ends the server that `start` has started and returns its exit code. Does nothing in a forked process."""
        return self._end(signal.SIGTERM)

    def kill(self) -> None:
        """Ends the server as a crash would, with SIGKILL."""
        self._end(signal.SIGKILL)

    def _end(self, number: int) -> Optional[int]:
        if observer := self._observer or observers.default:
            observer.ending(self)
        process, self._process = self._process, None
        if not process or not process.stdout or self._starter != os.getpid():
            return None
        process.send_signal(number)
        # Its output ends with it. Waited for by the system's clock: tests may have stopped Python's.
        if not _is_readable(process.stdout, STOP_LIMIT_SECONDS):
            process.kill()
        code = process.wait()
        self._close(process)
        close_receivers_of_server(self.url)
        self.url = ""
        return code

    def __enter__(self) -> "Server":
        return self.start()

    def __exit__(self, *error: object) -> None:
        self.stop()

    def _launch(self, path: str) -> None:
        self._starter = os.getpid()
        self._log = tempfile.TemporaryFile()
        # Variables that set options are for the servers people start by hand; a test's server is the same everywhere.
        environment = {name: value for name, value in os.environ.items() if not name.startswith("SCHEDULER0_MOCK_")}
        command = [path, "serve", "--parent", str(self._starter), *_arguments(self._options)]
        try:
            # In a session of its own, Ctrl-C does not reach it: tests that are interrupted still clean up.
            process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=self._log, env=environment,
                start_new_session=True)
        except OSError as error:
            why = "it is not an executable for this platform" if error.errno == errno.ENOEXEC else error.strerror
            raise ServerError(f"cannot run {path}: {why}") from None
        line = _first_line(process)
        if not line.endswith("\n"):
            process.kill()
            code = process.wait()
            words = self._last_words()
            self._close(process)
            raise ServerError(f"{path} failed to start ({_ending(code)}): {words}")
        self._process = process
        self.url = line.split()[-1]
        trust.note_start(self.url)

    def _check_version(self) -> None:
        version = self._control("GET", "health")["version"]
        if not version.startswith(f"{MINOR_VERSION}."):
            server = find_program(self._binary) if self._is_ours else self.url
            self.stop()
            raise ServerError(
                f"this package is of scheduler0-mock {MINOR_VERSION}, but {server} has version {version}; "
                "use the same release for both")

    def _has_ended(self) -> bool:
        return bool(self._process and self._starter == os.getpid() and self._process.poll() is not None)

    def _explain(self) -> None:
        """Raises what is known of the end of a server that does not answer."""
        if self._process and self._has_ended():
            ending = _ending(self._process.returncode)
            raise ServerError(f"the server exited ({ending}); its last log lines: {self._last_words()}")

    def _last_words(self) -> str:
        words = self.log.partition("\nUsage:")[0].strip()
        lines = [line for line in words.split("\n") if "warning differs from" not in line]
        return "\n".join(lines[-10:]) or "none"

    def _close(self, process: "subprocess.Popen[bytes]") -> None:
        self._last_log = self.log
        for file in (process.stdout, self._log):
            if file:
                file.close()


# The plugin's access to a server. These are not methods, because every public method is promised to users.


def is_ours(server: Server) -> bool:
    """Whether `start` launches the server's process, as opposed to connecting to a URL."""
    return server._is_ours


def default_api_level(server: Server) -> Optional[str]:
    """The API level of a test that chooses none: the server's own, or else the installed SDK's."""
    return server._api_level or sdk_level()


def unobserved_world(server: Server, name: str) -> World:
    """A world whose findings the caller collects, so the server's observer is not told of it."""
    return server._world(name)


def _arguments(options: Dict[str, Any]) -> List[str]:
    """`api_level="1.2", empty=True` as `--api-level 1.2 --empty`."""
    arguments = []
    for name, value in options.items():
        flag = "--" + name.replace("_", "-")
        if name in ("flask_auth", "flask_executors", "flask_job_stores"):  # These options cannot be repeated.
            value = normalized(options)[name]
            value = (",".join(value) or None) if isinstance(value, list) else value
        if value is True:
            arguments.append(flag)
        elif value is not None and value is not False:
            for each in value if isinstance(value, (list, tuple)) else [value]:
                arguments += [flag, as_json(each) if isinstance(each, (date, timedelta)) else str(each)]
    return arguments


def _is_readable(file: IO[bytes], seconds: float) -> bool:
    """`select.select` would raise for a file descriptor above 1,023."""
    with selectors.DefaultSelector() as selector:
        selector.register(file, selectors.EVENT_READ)
        return bool(selector.select(seconds))


def _first_line(process: "subprocess.Popen[bytes]") -> str:
    """What the server prints when it listens; without a line end when it ends or takes too long."""
    assert process.stdout
    line = b""
    while not line.endswith(b"\n") and _is_readable(process.stdout, START_LIMIT_SECONDS):
        part = os.read(process.stdout.fileno(), 4096)
        if not part:
            break
        line += part
    return line.decode()


def _ending(code: int) -> str:
    return f"signal {-code}" if code < 0 else f"exit code {code}"
