"""What `--database` keeps at a stop, and what happens when its file goes while the server runs."""

import shutil
import time
from datetime import timedelta

import pytest
from scheduler0_mock import Server
from support.calls import JOB, api

pytestmark = pytest.mark.any_pytest


def test_a_ticking_clock_goes_on_from_the_stop(tmp_path):
    with Server(database=tmp_path / "dev.db", now="2026-01-01") as server:
        server.world().call("PUT", "clock", {"mode": "ticking", "rate": 60})
        before = server.world().now
        time.sleep(1)
    with Server(database=tmp_path / "dev.db") as server:
        assert server.world().now >= before + timedelta(minutes=1)


def replace(file):
    shutil.copy(file, file.with_name("copy")).replace(file)


LOSSES = {
    "deleted": lambda file: file.unlink(),
    "moved": lambda file: file.rename(file.with_name("other.db")),
    "replaced": replace,
    "log": lambda file: file.with_name("dev.db-wal").unlink(),
    "folder": lambda file: shutil.rmtree(file.parent),
}


@pytest.mark.parametrize("loss", LOSSES)
def test_no_write_to_a_lost_file_is_acknowledged(tmp_path, loss):
    with Server(database=tmp_path / "dev.db", now="2026-01-01") as server:
        assert api(server, "POST", "/api/v1/jobs", [JOB]).ok
        LOSSES[loss](tmp_path / "dev.db")
        assert "was deleted, moved or replaced" in api(server, "POST", "/api/v1/jobs", [JOB]).json()["data"]
        for request in [
            ("POST", "/scheduler/jobs", {"id": "a", "func": "app:a", "trigger": "interval", "hours": 1}),
            ("PUT", "/__admin/state", {"extends": "quickstart"}),
            ("POST", "/__admin/reset"),
        ]:
            assert api(server, *request).status_code >= 500, request
        assert len(server.world().state()["jobs"]) == 1


def test_a_server_that_has_lost_its_file_is_unhealthy(cli, tmp_path):
    def health():
        codes = [cli("healthcheck", "--url", server.url, *flags).returncode for flags in ([], ["--ignore-faults"])]
        return [api(server, "GET", "/__admin/health").status_code, *codes]

    with Server(database=tmp_path / "dev.db") as server:
        assert health() == [200, 0, 0]
        (tmp_path / "dev.db").unlink()
        assert health() == [503, 1, 1]
