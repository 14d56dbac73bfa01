"""Writes Fixtures/releases/NAME with a release's own program. Run it once per release.

Usage: PYTHONPATH=CHECKOUT/python:IntegrationTests/e2e .venv/e2e/bin/python -m support.record_release NAME CHECKOUT
CHECKOUT is that release, after `make debug`.
"""

import contextlib
import gzip
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import requests

from scheduler0_mock import Server
from support.login import LOGIN
from support.record_runs import record_runs
from support.released_files import RELEASES, remove_repeats


def call(url, method, path, body=None, headers=LOGIN):
    response = requests.request(method, url + path, json=body, headers=headers, timeout=60)
    assert response.ok, f"{method} {path}: {response.text}"
    return response.json() if response.content else None


@contextlib.contextmanager
def serve(program, folder):
    """Ends with SIGKILL, so that the data is still in the write-ahead log."""
    files = {"database": Path(folder, "world.db"), "backup_dir": Path(folder, "backups")}
    with Server(binary=str(program), api_level=None, clock="frozen", now="2026-01-01T00:00:00Z", **files) as server:
        yield server.url
        server.kill()


def fill(url):
    """Puts a row in every table and a secret in every secret column. Leaves a retry and a task unfinished."""

    def create(path, **fields):
        return call(url, "POST", f"/api/v1/{path}", {"createdBy": "fixture", **fields})["data"]["id"]

    create("credentials", scopes=["read", "write"])
    hook = create(
        "executors", name="hook", type="webhook_url", webhookUrl="/__sink/orders", webhookMethod="POST",
        webhookSecret="hook-sécret",
    )
    cloud = create(
        "executors", name="cloud", type="cloud_function", cloudProvider="aws", region="eu-west-1",
        cloudResourceUrl="https://function.example", cloudApiKey="cloud-key", cloudApiSecret="cloud-secret",
    )
    local = create("local-executors", name="local", command="true")
    gone = create("projects", name="deleted", description="deleted")
    call(url, "DELETE", f"/api/v1/projects/{gone}", {"deletedBy": "fixture"})
    keys = ["openai_api_key", "anthropic_api_key", "bedrock_access_key_id", "bedrock_secret_key", "openrouter_api_key"]
    call(url, "POST", "/api/v1/prompt", {"prompt": "Send the report every Monday at 9am"})
    call(url, "PUT", "/api/v1/ai/settings", {key: f"my-{key}" for key in keys})
    call(url, "POST", "/api/v1/account/rotate-secret", {"oldSecretKey": "0" * 64})
    script = {"outcomes": [{"result": "success"}, {"result": "failure", "delay": "PT1H"}]}
    call(url, "PUT", f"/__admin/executors/{cloud}/outcomes", script)
    call(url, "PUT", "/__admin/sinks/orders", {"answers": [{"status": 500}, {"status": 200}]})
    job = {"projectId": 123, "timezone": "UTC", "spec": "0 0 9 * * *", "retryMax": 2, "createdBy": "fixture"}
    call(url, "POST", "/api/v1/jobs", [{**job, "executorId": each} for each in (hook, cloud, local)])
    call(url, "GET", f"/api/v1/local-executors/{local}/jobs")
    call(url, "GET", "/api/v1/jobs")
    if "flaskJobs" in call(url, "GET", "/__admin/state"):
        call(url, "POST", "/scheduler/jobs", {"id": "daily", "func": "app:daily", "trigger": "cron", "hour": 8})
        call(url, "PUT", "/__admin/faults/no-leader", {"where": {"operation": "createProject"}})
    call(url, "POST", "/__admin/clock/advance", {"by": "PT33H"})
    call(url, "PUT", "/__admin/tasks", {"mode": "after", "delay": "PT1M"})
    call(url, "POST", "/api/v1/cluster/backup-to-file", {"destPath": "backup.db"})
    call(url, "POST", "/__admin/clock/advance", {"by": "PT1M"})
    call(url, "POST", "/api/v1/jobs", [{**job, "executorId": hook, "data": "from an unfinished task"}])
    call(url, "POST", "/__admin/clock/advance", {"by": "PT1M30S"})


def next_two_days(url):
    """Advances the clock; returns the runs and the webhooks."""
    call(url, "POST", "/__admin/clock/advance", {"to": "2026-01-04T12:00:00Z"})
    state = call(url, "GET", "/__admin/state")
    return {
        "executions": [f"{row['dateCreated']} job {row['jobId']} state {row['state']}" for row in state["executions"]],
        "webhooks": [f"{row['dateCreated']} {row['headers']['x-webhook-secret']}" for row in state["sinkRequests"]],
    }


def record_data(program, target):
    with tempfile.TemporaryDirectory() as folder:
        with serve(program, folder) as url:
            fill(url)
            (target / "state.json").write_bytes(requests.get(f"{url}/__admin/state", timeout=60).content)
        for name in ("world.db", "world.db-wal", "backups/backup.db"):
            file = Path(folder, name)
            (target / f"{file.name}.gz").write_bytes(gzip.compress(file.read_bytes(), mtime=0))
        with serve(program, folder) as url:
            (target / "next-two-days.json").write_text(json.dumps(next_two_days(url), indent=1) + "\n")


def record_configured(program, target):
    """Writes a database with settings from a seed, an option and a request. Records a restart without the option."""
    job = {"id": "poll", "func": "tasks:poll", "trigger": "cron", "hour": 9, "executor": "slow", "jobstore": "durable"}
    with tempfile.TemporaryDirectory() as folder:
        seed, database = Path(folder, "seed.yaml"), Path(folder, "configured.db")
        seed.write_text("extends: quickstart\nsettings: {profile: documented, flaskJobStores: [durable]}")
        options = {"binary": str(program), "api_level": None, "database": database}
        with Server(seed_file=seed, flask_executors="slow", now="2026-01-01", **options) as server:
            server.world().settings(flask_timezone="Asia/Shanghai")
            call(server.url, "POST", "/scheduler/jobs", job)
        (target / "configured.db.gz").write_bytes(gzip.compress(database.read_bytes(), mtime=0))
        with Server(profile="server", **options) as server:
            server.world().settings()
            server.world().advance(days=1)
            call(server.url, "GET", "/scheduler/jobs")
            recording = requests.get(f"{server.url}/__admin/recording", timeout=60)
            (target / "recordings/restart.json").write_bytes(recording.content)


def main(name, checkout):
    target = RELEASES / name
    target.mkdir(parents=True, exist_ok=True)
    program = checkout / ".build/debug/scheduler0-mock"
    (target / "version.txt").write_text(subprocess.check_output([program, "--version"], text=True))
    record_data(program, target)
    (target / "seed.json").write_bytes((checkout / "Fixtures/seeds/quickstart.json").read_bytes())
    record_runs(checkout, target)
    record_configured(program, target)
    remove_repeats(target)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]).resolve())
