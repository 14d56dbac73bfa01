"""Measures the CPU a prompt costs, the whole server and its HTTP included.

The prompts are those of Fixtures/prompts; the kernel counts the time of every thread of the server in nanoseconds.
"""

import csv
import glob
import http.client
import json
import pathlib
import statistics
import urllib.parse
from collections.abc import Iterator

from figures import Figure, cost
from run import HEADERS, Server, serve
from subjects import REPOSITORY, Subject

ROUNDS = 3


class Client:
    def __init__(self, server: Server):
        self.threads = f"/proc/{server.pid}/task/*/schedstat"
        self.connection = http.client.HTTPConnection(urllib.parse.urlsplit(server.url).netloc)

    def cpu(self) -> float:
        """Milliseconds of all threads so far. A thread that ends meanwhile spoils one round, not the median."""
        total = 0
        for path in glob.glob(self.threads):
            try:
                total += int(pathlib.Path(path).read_text().split()[0])
            except (FileNotFoundError, ProcessLookupError):
                pass
        return total / 1e6

    def send(self, method: str, path: str, body: object) -> int:
        self.connection.request(method, path, json.dumps(body), HEADERS)
        answer = self.connection.getresponse()
        answer.read()
        return answer.status

    def milliseconds(self, prompt: str) -> float:
        before = self.cpu()
        status = self.send("POST", "/api/v1/prompt", {"prompt": prompt, "timezone": "America/New_York"})
        assert status in (200, 422), (prompt, status)
        return self.cpu() - before


def phrases() -> list[str]:
    found = []
    for path in sorted((REPOSITORY / "Fixtures/prompts").glob("*.tsv")):
        with path.open(encoding="utf-8") as file:
            rows = csv.DictReader(file, delimiter="\t", quoting=csv.QUOTE_NONE)
            found += [row["phrase"] for row in rows if (row.get("phrase") or "").strip() and len(row["phrase"]) <= 160]
    return found


def measure(subject: Subject) -> Iterator[Figure]:
    prompts = phrases()
    prompts = prompts[:subject.scaled(len(prompts))]
    with serve(subject.program) as server:
        client = Client(server)
        assert client.send("PUT", "/api/v1/accounts/123/tokens/add", {"amount": 10**9}) == 200
        assert client.send("PUT", "/api/v1/accounts/123/features/all", {}) == 200
        times = sorted(statistics.median(client.milliseconds(prompt) for _ in range(ROUNDS)) for prompt in prompts)
        yield cost("POST /prompt, median CPU time", statistics.median(times), "ms", at_most=1)
        yield cost("POST /prompt, CPU time at p99", times[int(len(times) * 0.99)], "ms", at_most=1.5)
        worst = max(
            statistics.median(client.milliseconds(text) for _ in range(subject.scaled(100)))
            for text in ("1/2/" * 40, "a," * 80))
        yield cost("POST /prompt, CPU time for 160 characters of nonsense", worst, "ms", at_most=2)
