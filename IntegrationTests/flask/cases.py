"""Sends the requests of `cases/*.txt` to a server and compares its answers with those of the real thing.

A case begins with `# title` and has a world of its own. A line `METHOD PATH [Header:value …] [body]` is a request; the
line below it, `= STATUS body`, is what the real Flask-APScheduler answered. A body that is a text in quotes is no JSON
on the wire but that text, as `text/html`. The other lines:

    POST /__advance SECONDS     moves the clock, which begins at 2031-01-01T00:00:00Z and moves no other way
    PUT /__settings JSON        as the first line of a case, sets any of the `flask…` settings but the prefix
    GET /__calls                the functions that were called meanwhile
    ! REASON                    the mock is expected to differ on the next request; it is a failure if it does not

Usage, with PYTHONPATH=python:
    cases.py --real [--record]  asks the real thing (app.py); --record writes its answers into the files
    cases.py                    asks the mock that SCHEDULER0_MOCK_BINARY names
"""

import argparse
import ast
import http.client
import json
import pathlib
import re
import subprocess
import sys
import urllib.parse

import scheduler0_mock

HERE = pathlib.Path(__file__).parent
# What a text says that differs from run to run, or from machine to machine.
CHANGING = [
    (re.compile(r"\b[0-9a-f]{32}\b"), "<32 hex digits>"),
    (re.compile(r'("current_host": )"[^"]*"'), r'\1"vm"'),
    (re.compile(r"http://[\w.]+:\d+(/worlds/[\w-]+)?"), "http://server"),
]


class Server:
    """A server and the way to give a case a fresh start in it."""

    def __init__(self, url):
        self.url = urllib.parse.urlsplit(url)
        self.base = ""

    def send(self, method, path, headers=None, body=None):
        connection = http.client.HTTPConnection(self.url.hostname, self.url.port, timeout=60)
        connection.request(method, self.base + path, body, headers or {})
        answer = connection.getresponse()
        content = answer.read()
        connection.close()
        return answer, content


class Real(Server):
    def __init__(self):
        self.process = subprocess.Popen([sys.executable, HERE / "app.py"], stdout=subprocess.PIPE, text=True)
        super().__init__(re.search(r"http://\S+", self.process.stdout.readline())[0])

    def stop(self):
        self.process.terminate()
        self.process.wait(10)

    def begin(self, case):
        self.send("POST", "/__reset")

    def configure(self, settings):
        self.send("POST", "/__reset", body=settings)

    def advance(self, seconds):
        self.send("POST", "/__advance", body=seconds)

    def calls(self):
        calls = json.loads(self.send("GET", "/__calls")[1])
        return [call | {"at": re.sub(r"(\.\d*?)0+Z$", r"\1Z", call["at"])} for call in calls]


class Mock(Server):
    FUNCTIONS = {
        "tasks:fail": {"result": "raises", "message": "no tea left"},
        "tasks:slow": {"result": "success", "delay": "PT90S"},
    }

    def __init__(self):
        self.server = scheduler0_mock.Server(
            profile="server", clock="frozen", now="2031-01-01T00:00:00Z", log_level="error")
        super().__init__(self.server.start().url)

    def stop(self):
        self.server.stop()

    def begin(self, case):
        self.base = f"/worlds/{case}"
        for name, behaviour in self.FUNCTIONS.items():
            self.control("PUT", f"functions/{name}", behaviour)

    def configure(self, settings):
        self.control("PUT", "settings", json.loads(settings))

    def control(self, method, path, body=None):
        answer, content = self.send(method, f"/__admin/{path}", body=body and json.dumps(body))
        if answer.status >= 300:
            raise RuntimeError(f"{method} {path}: {answer.status} {content.decode()}")
        return json.loads(content or b"null")

    def advance(self, seconds):
        self.control("POST", "clock/advance", {"by": f"PT{seconds}S"})

    def calls(self):
        calls = self.control("GET", "functions?limit=1000")["calls"]
        return [{key: call[key] for key in ("func", "at", "args", "kwargs")} for call in calls]


def shown(method, answer, content):
    """An answer as the files have it."""
    text = content.decode("utf-8", "backslashreplace")
    for pattern, replacement in CHANGING:
        text = pattern.sub(replacement, text)
    words = [str(answer.status)]
    for name in ("Allow", "Location"):
        if value := answer.headers.get(name):
            if name == "Location":
                value = re.sub(r"^http://[^/]+(/worlds/[^/]+)?", "", value)
            words.append(f"{name}:{','.join(sorted(value.replace(' ', '').split(',')))}")
    if challenge := answer.headers.get("WWW-Authenticate"):
        words.append(f"WWW-Authenticate:{challenge.replace(' ', '%20')}")
    if method == "HEAD":
        words.append(f"Content-Type:{answer.headers['Content-Type'].replace(' ', '')}")
    if answer.headers["Content-Type"] == "application/json":
        words.append(text)
    elif answer.headers["Content-Type"] != "text/html; charset=utf-8":
        words.append(f"Content-Type:{answer.headers['Content-Type']} {json.dumps(text)}")
    elif text:
        words.append(json.dumps(text))
    return " ".join(words).strip()


def ask(server, line):
    method, path, rest = (line.split(" ", 2) + [""])[:3]
    if path == "/__advance":
        server.advance(rest)
        return "204"
    if path == "/__settings":
        server.configure(rest)
        return "204"
    if path == "/__calls":
        calls = sorted(server.calls(), key=lambda call: (call["at"], call["func"], json.dumps(call, sort_keys=True)))
        return "200 " + json.dumps(calls)
    headers = {}
    while header := re.match(r"([A-Z][A-Za-z-]+):(\S+) ?", rest):
        headers[header[1]] = header[2].replace("%20", " ")
        rest = rest[header.end():]
    body = ast.literal_eval(rest) if rest.startswith("b'") and rest.endswith("'") else rest.encode()
    path = path.replace("http://server", "")
    return shown(method, *server.send(method, path, headers, body or None))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--real", action="store_true")
    parser.add_argument("--record", action="store_true")
    parser.add_argument("--only", default="", help="cases whose title has this text")
    options = parser.parse_args()
    server = Real() if options.real else Mock()
    asked = failed = known = 0
    try:
        for file in sorted(HERE.glob("cases/*.txt")):
            lines, title = [], ""
            old = file.read_text(encoding="utf-8").splitlines()
            for number, line in enumerate(old):
                if line.startswith("# "):
                    title = line[2:]
                    if options.only in title:
                        server.begin(f"{file.stem}-{number}")
                if line.startswith("= "):
                    continue
                lines.append(line)
                if not line or line.startswith(("# ", "! ")) or options.only not in title:
                    continue
                answer = ask(server, line)
                asked += 1
                lines.append("= " + answer)
                expected = old[number + 1][2:] if number + 1 < len(old) else ""
                if old[number - 1].startswith("! ") and not options.real:
                    known += answer != expected
                    failed += answer == expected
                    result = "expected failure" if answer != expected else "UNEXPECTED PASS"
                    print(f"{result}: {file.name}:{number + 1} ({title}): {old[number - 1][2:]}")
                elif answer != expected and not options.record:
                    failed += 1
                    print(f"{file.name}:{number + 1} ({title})\n  {line[:300]}\n  real  {expected[:600]}\n  ours  {answer[:600]}")
            if options.record:
                file.write_text("\n".join(lines) + "\n", encoding="utf-8")
    finally:
        server.stop()
    print(f"{asked} responses compared: {known} expected failures, {failed} unexpected results")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
