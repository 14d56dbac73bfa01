"""The library's list of jobs that were made in code passes through `proxy`, and is a seed."""

import functools
import subprocess
import threading
from datetime import UTC, date, datetime, timedelta

import pytest
import requests
from apscheduler.triggers.base import BaseTrigger
from apscheduler.triggers.combining import AndTrigger, OrTrigger
from apscheduler.triggers.cron import CronTrigger
from apscheduler.triggers.interval import IntervalTrigger
from flask import Flask
from flask_apscheduler import APScheduler
from werkzeug.serving import make_server

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program

ZONE = "Asia/Shanghai"


def task(*args, **kwargs):
    return args, kwargs


class Tasks:
    def __call__(self): ...

    def method(self): ...

    @classmethod
    def of_class(cls): ...

    @staticmethod
    def static(): ...


class Tomorrow(BaseTrigger):
    def get_next_fire_time(self, previous_fire_time, now):
        return now + timedelta(days=1)


FUNCTIONS = {
    "function": task,
    "reference": f"{__name__}:task",
    "lambda": lambda: None,
    "partial": functools.partial(task, 1),
    "instance": Tasks(),
    "method": Tasks().method,
    "class method": Tasks.of_class,
    "static method": Tasks.static,
}
OPTIONS = {
    "at once": {},
    "date": {"trigger": "date", "run_date": date(2099, 1, 1), "args": ("a", datetime(2030, 1, 1, tzinfo=UTC))},
    "interval": {"trigger": "interval", "hours": 200, "end_date": "2099-01-01", "jitter": 5, "kwargs": {"a": None}},
    "cron": {"trigger": "cron", "month": "6-8,11-12", "day": "3rd fri", "hour": "0-3", "start_date": "2020-01-01"},
    "last day": {"trigger": "cron", "day": "last", "week": "*", "misfire_grace_time": None, "max_instances": 3},
    "crontab": {"trigger": CronTrigger.from_crontab("*/15 0 1-15 may-aug mon-fri", ZONE)},
    "other zone": {"trigger": IntervalTrigger(minutes=5, timezone="America/New_York")},
    "paused": {"trigger": "interval", "minutes": 1, "next_run_time": None},
    "ended": {"trigger": "cron", "year": 2020},
}
#: The triggers that the library lists only as a description.
DESCRIBED = {
    "or": {"trigger": OrTrigger([CronTrigger(hour=2), CronTrigger(hour=15)])},
    "and": {"trigger": AndTrigger([CronTrigger(hour=2), CronTrigger(day_of_week="sat", hour="*")])},
    "calendar": {"trigger": "calendarinterval", "months": 1},
    "custom": {"trigger": Tomorrow()},
}


def create_app():
    app = Flask(__name__)
    configured = {"id": "configured", "func": task, "trigger": {"type": "interval", "hours": 1}}
    app.config.update(SCHEDULER_API_ENABLED=True, SCHEDULER_TIMEZONE=ZONE, JOBS=[configured])
    scheduler = APScheduler(app=app)

    @scheduler.task("cron", id="nested", hour=3)
    def purge(): ...

    scheduler.task("interval", hours=2)(task)
    for name, function in FUNCTIONS.items():
        scheduler.add_job(name, function, trigger="cron", hour=9)
    for name, options in {**OPTIONS, **DESCRIBED}.items():
        scheduler.add_job(name, task, **options)
    return app


@pytest.fixture(params=["before its start", "started"])
def app(request):
    app = create_app()
    if request.param == "started":
        app.apscheduler.start(paused=True)
        request.addfinalizer(app.apscheduler.shutdown)
    return app


def test_the_proxy_finds_nothing(app, request):
    target = make_server("127.0.0.1", 0, app)
    threading.Thread(target=target.serve_forever, daemon=True).start()
    request.addfinalizer(target.shutdown)
    options = ["--api=flask-apscheduler", f"--target=http://127.0.0.1:{target.port}", "--listen=127.0.0.1:0"]
    with subprocess.Popen([find_program(), "proxy", *options], stdout=subprocess.PIPE, text=True) as proxy:
        try:
            url = proxy.stdout.readline().split()[2]
            for job in requests.get(f"{url}/scheduler/jobs").json():
                assert requests.get(f"{url}/scheduler/jobs/{job['id']}").json() == job
            report = requests.get(f"{url}/__proxy/report?format=json").json()
        finally:
            proxy.terminate()
    assert (report["findings"], report["unchecked"], proxy.returncode) == ([], {}, 0)


def test_the_list_is_a_seed(app):
    listed = {job["id"]: job for job in app.test_client().get("/scheduler/jobs").json}
    with Server(flask_timezone=ZONE, now=datetime.now(UTC) - timedelta(hours=1), strict_contract=True) as server:
        server.world().load({"flaskJobs": list(listed.values())})
        loaded = {job["id"]: job for job in requests.get(f"{server.url}/scheduler/jobs").json()}
        server.world().advance(days=2)
        assert server.world().function_calls(":nested")[0].job_id == "flask:nested"
    for name in DESCRIBED:
        assert f"cannot run its trigger {listed.pop(name)['trigger']}" in server.log
    assert {name: {field: job[field] for field in listed[name]} for name, job in loaded.items()} == listed
