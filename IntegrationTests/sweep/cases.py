"""Sweeps one small project whose tests are many cases, and reads the rule for each from the JSON report."""

import re
import shlex

from projects import SWEEP, Sweep

HEADER = """
import asyncio, dataclasses, functools, queue, sys, time
from unittest.mock import AsyncMock, Mock
import pytest
import app

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z")

def add_job(world):
    world.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-05T09:00:00Z", "retryMax": 2})
"""
#: An application that hides a failed DELETE, so that a job is left whose webhook it does not expect.
CANCEL = """
from contextlib import suppress
from scheduler0.types import JobDeleteRequestBody

def cancel(client):
    with suppress(OSError):
        client.delete_job(1, JobDeleteRequestBody("app"))
"""
OTHER_EVENTS = f"{SWEEP}-skip=webhook-twice,webhook-overlap,delivery-fails,real-server"


def sweep(folder, application, tests, *arguments, **options):
    (folder / "app.py").write_text(application)
    (folder / "test_it.py").write_text(HEADER + tests)
    return Sweep(folder, *arguments, **options)


def rules(result, cause):
    """For each test that has variants of this cause, their rules."""
    found = {}
    for row in result.rows:
        if row["variant"].startswith(cause):
            found.setdefault(re.search(r"(\w+)\]?$", row["test"])[1], []).append(row["rule"])
    return found


def assert_first_finding_reproduces(result, run_pytest):
    command = next(row["command"] for row in result.rows if row["outcome"] == "finding")
    assert "1 failed" in run_pytest(*shlex.split(command)[3:]).stdout
