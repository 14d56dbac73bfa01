"""Compares the mock's request rates with those of moto's server, another stateful mock.

moto mocks Amazon EventBridge Scheduler. That is a different API of the same kind, so the two sides do comparable work
and not the same. Each side holds ten rows when it is read.
"""

import http.client
import json
import statistics
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import run
from figures import Figure, without_floor
from peers import CONNECTIONS
from subjects import Subject

ROWS = 10
#: This is the server of the command `moto_server`, without its log line for each request.
SERVER = """
import logging, signal
from moto.server import ThreadedMotoServer

logging.getLogger("werkzeug").setLevel(logging.ERROR)
server = ThreadedMotoServer("127.0.0.1", port=0, verbose=False)
server.start()
print("http://%s:%d" % server.get_host_and_port(), flush=True)
signal.pause()
"""
#: These keep the AWS libraries inside moto from looking for credentials anywhere else.
ENVIRONMENT = ["AWS_ACCESS_KEY_ID=bench", "AWS_SECRET_ACCESS_KEY=bench", "AWS_EC2_METADATA_DISABLED=true"]
#: moto finds the service in the credential's scope, and does not check the signature.
HEADERS = {
    "Authorization": "AWS4-HMAC-SHA256 Credential=bench/20260101/us-east-1/scheduler/aws4_request, "
    "SignedHeaders=host, Signature=0",
    "Content-Type": "application/json",
}
SCHEDULE = {
    "ScheduleExpression": "rate(24 hours)",
    "FlexibleTimeWindow": {"Mode": "OFF"},
    "Target": {
        "Arn": "arn:aws:lambda:us-east-1:123456789012:function:bench",
        "RoleArn": "arn:aws:iam::123456789012:role/bench",
        "Input": "payload",
    },
}
#: Each new schedule needs a new name. The time keeps those of two runs of wrk apart.
UNIQUE_NAMES = """
local start, count = os.time(), 0
request = function()
  count = count + 1
  return wrk.format(nil, "/schedules/s" .. start .. "-" .. count)
end
"""


def send(url: str, method: str, path: str, body: object = None) -> bytes:
    connection = http.client.HTTPConnection(url.removeprefix("http://"), timeout=60)
    connection.request(method, path, None if body is None else json.dumps(body), HEADERS)
    with connection.getresponse() as response:
        if response.status != 200:
            raise SystemExit(f"moto: {method} {path}: {response.status} {response.read()[:300]!r}")
        return response.read()


def measure(subject: Subject) -> Iterator[Figure]:
    with (
        tempfile.TemporaryDirectory() as folder,
        run.serve(subject.program) as server,
        run.Program("env", *ENVIRONMENT, sys.executable, "-c", SERVER) as moto,
    ):
        run.fill(server, ROWS)
        for number in range(ROWS):
            send(moto.url, "POST", f"/schedules/row{number}", SCHEDULE)
        assert len(json.loads(send(moto.url, "GET", "/schedules?MaxResults=10"))["Schedules"]) == ROWS

        new_job = run.wrk_script(Path(folder), "POST", [run.JOB])
        new_schedule = run.wrk_script(Path(tempfile.mkdtemp(dir=folder)), "POST", SCHEDULE, UNIQUE_NAMES)
        requests = [
            ("GET /projects/123", None, "/schedules/row0", None),
            ("GET /jobs?limit=10", None, "/schedules?MaxResults=10", None),
            ("POST /jobs", new_job, "/schedules", new_schedule),
        ]
        seconds = subject.scaled(2)
        for name, our_script, their_path, their_script in requests:
            our_url, their_url = f"{server.url}/api/v1{name.split()[1]}", moto.url + their_path
            pairs = [
                (
                    run.rate(our_url, our_script, seconds, CONNECTIONS),
                    run.rate(their_url, their_script, seconds, CONNECTIONS, HEADERS),
                )
                for _ in range(subject.rounds(3))
            ]
            ours, theirs = map(statistics.median, zip(*pairs))
            yield without_floor(f"{name}: moto's counterpart", theirs, "/s")
            yield without_floor(f"{name}: ratio to moto", ours / theirs)
