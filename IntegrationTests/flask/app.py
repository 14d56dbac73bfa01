"""The real thing: Flask-APScheduler on a clock that the cases move.

The scheduler does not run in a thread of its own: it looks for due jobs after each request that woke it and at each
instant of an advance at which it would have woken, so that the same requests give the same answers in every run.
Beside the API, `POST /__reset` makes everything new (its body may hold the mock's `flask…` settings) and
`POST /__advance` with a number of seconds moves the clock.
`GET /__calls` has the calls of the functions in `tasks.py`.

Usage: app.py, which prints its address.
"""

import json
import sys
import time
from datetime import datetime, timedelta, timezone

import time_machine
from apscheduler.schedulers.base import BaseScheduler
from flask import Flask
from flask_apscheduler import APScheduler
from flask_apscheduler.auth import HTTPBasicAuth
from werkzeug.serving import WSGIRequestHandler, make_server
from werkzeug.wrappers import Request, Response

import tasks

START = datetime(2031, 1, 1, tzinfo=timezone.utc)


class SteppedScheduler(BaseScheduler):
    """Wakes up when it is told to."""

    woken = False
    wait = None

    def start(self, *args, **kwargs):
        super().start(*args, **kwargs)
        self.woken = True

    def shutdown(self, wait=True):
        super().shutdown(wait)

    def wakeup(self):
        self.woken = True

    def step(self):
        """Runs what is due, and waits for the functions that do not sleep on the clock."""
        if self.woken and self.running:
            self.woken = False
            self.wait = self._process_jobs()
            self.wakes_at = None if self.wait is None else datetime.now(timezone.utc) + timedelta(seconds=self.wait)
        self.settle()

    def settle(self):
        while sum(sum(executor._instances.values()) for executor in self._executors.values()) > len(tasks.sleepers):
            time.sleep(0.0002)


class App:
    def __init__(self):
        self.traveller = None
        self.reset({})

    def reset(self, settings):
        if self.traveller:
            self.scheduler.remove_all_jobs()
            self.advance(3600)  # lets sleeping functions end
            self.traveller.stop()
        self.traveller = time_machine.travel(START, tick=False)
        self.clock = self.traveller.start()
        tasks.calls.clear()
        app = Flask(__name__)
        app.config.update(SCHEDULER_API_ENABLED=True, SCHEDULER_TIMEZONE=settings.get("flaskTimezone", "Etc/UTC"))
        app.config.update(
            SCHEDULER_JOB_DEFAULTS=settings.get("flaskJobDefaults"),
            SCHEDULER_JOBSTORES={name: {"type": "memory"} for name in settings.get("flaskJobStores", [])},
            SCHEDULER_EXECUTORS={name: {"type": "threadpool"} for name in settings.get("flaskExecutors", [])})
        if "flaskAuth" in settings:
            app.config.update(SCHEDULER_AUTH=HTTPBasicAuth())
        self.scheduler = SteppedScheduler()
        front = APScheduler(scheduler=self.scheduler, app=app)
        front.authenticate(lambda login: f"{login['username']}:{login['password']}" == settings["flaskAuth"])
        front.start()
        self.scheduler.step()
        self.app = app

    def advance(self, seconds):
        end = datetime.now(timezone.utc) + timedelta(seconds=seconds)
        while True:
            wakes = [datetime.fromtimestamp(sleeper, timezone.utc) for sleeper in tasks.sleepers]
            if self.scheduler.running and self.scheduler.wait is not None:
                wakes.append(self.scheduler.wakes_at)
            now = min([end, *wakes])
            with tasks.clock:
                self.clock.move_to(now)
                awake = [sleeper for sleeper in tasks.sleepers if sleeper <= now.timestamp()]
                tasks.clock.notify_all()
            while any(sleeper in tasks.sleepers for sleeper in awake):
                time.sleep(0.0002)
            self.scheduler.settle()
            self.scheduler.woken = self.scheduler.woken or (self.scheduler.wait is not None and self.scheduler.wakes_at <= now)
            self.scheduler.step()
            if now >= end:
                return

    def __call__(self, environ, start_response):
        request = Request(environ)
        if request.path == "/__reset":
            self.reset(json.loads(request.get_data() or "{}"))
            return Response(status=204)(environ, start_response)
        if request.path == "/__advance":
            self.advance(float(request.get_data()))
            return Response(status=204)(environ, start_response)
        if request.path == "/__calls":
            return Response(json.dumps(tasks.calls), mimetype="application/json")(environ, start_response)
        answer = list(self.app(environ, start_response))
        self.scheduler.step()
        return answer


class Quiet(WSGIRequestHandler):
    def log(self, *args):
        pass


if __name__ == "__main__":
    server = make_server("127.0.0.1", 0, App(), request_handler=Quiet)
    print(f"http://127.0.0.1:{server.port}", flush=True)
    server.serve_forever()
