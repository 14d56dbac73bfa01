"""A command that mails a shop's takings to its subscribers each night."""
import hmac
import logging
import os
import sqlite3
import threading
import time
from contextlib import closing, contextmanager
from datetime import datetime, timedelta, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from queue import Queue

import requests
import typer
from scheduler0 import NewAPIClientWithAccount
from scheduler0.types import ExecutorRequestBody, ExecutorUpdateRequestBody, JobRequestBody, JobUpdateRequestBody

BUG = os.environ.get("BUG", "")
log = logging.getLogger("digest")
cli = typer.Typer()
CUTOFF = timedelta(hours=23, minutes=45)
SCHEDULES = {"report": "0 45 23 * * *", "prune": "0 0 4 1 * *"}
SCHEMA = """
CREATE TABLE IF NOT EXISTS sales (at TEXT, cents INTEGER);
CREATE TABLE IF NOT EXISTS subscribers (email TEXT PRIMARY KEY);
CREATE TABLE IF NOT EXISTS outbox (day TEXT, email TEXT, state TEXT DEFAULT 'new', PRIMARY KEY (day, email));
"""


@contextmanager
def database():
    with closing(sqlite3.connect(os.environ["DIGEST_DB"])) as db, db:
        db.executescript(SCHEMA)
        yield db


def now():
    return datetime.now(timezone.utc)


def prune():
    with database() as db:
        return db.execute("DELETE FROM sales WHERE at < ?", [(now() - timedelta(days=90)).isoformat()]).rowcount


class Daemon:
    """The hook only writes down what is to be sent; worker threads send it."""

    def __init__(self, mailer, port=0):
        self.mailer, self.queue = mailer, Queue()
        self.http = ThreadingHTTPServer(("127.0.0.1", port), Hooks)
        self.http.owner = self
        self.url = f"http://127.0.0.1:{self.http.server_port}"
        self.workers = [threading.Thread(target=self.work, daemon=True) for _ in range(2)]

    def __enter__(self):
        with database() as db:  # resume what the last process left
            db.execute("UPDATE outbox SET state = 'new' WHERE state = 'sending'")
        self.queue.put("send")
        for thread in [*self.workers, threading.Thread(target=self.http.serve_forever, args=[0.01], daemon=True)]:
            thread.start()
        return self

    def __exit__(self, *_):
        self.http.shutdown()
        self.http.server_close()
        for _ in self.workers:
            self.queue.put(None)
        for worker in self.workers:
            worker.join()

    def report(self):
        day = (now() if BUG == "late_midnight" else now() - CUTOFF + timedelta(minutes=5)).date().isoformat()
        if BUG == "ack_before_work":
            self.queue.put(day)
        else:
            self.address(day)
            self.queue.put("send")

    def address(self, day):
        with database() as db:
            db.execute("INSERT OR IGNORE INTO outbox (day, email) SELECT ?, email FROM subscribers", [day])

    def work(self):
        while (item := self.queue.get()) is not None:
            try:
                if item != "send":
                    self.address(item)
                self.send()
            except Exception:
                log.exception("the worker failed")
            finally:
                self.queue.task_done()

    def mark(self, day, email, state, only="%"):
        with database() as db:
            return db.execute("UPDATE outbox SET state = ? WHERE day = ? AND email = ? AND state LIKE ?",
                              [state, day, email, only]).rowcount

    def send(self):
        with database() as db:
            waiting = db.execute("""SELECT day, email, (SELECT total(cents) FROM sales WHERE date(at) = day)
                                    FROM outbox WHERE state = 'new' ORDER BY day, email""").fetchall()
        for day, email, cents in waiting:
            if BUG != "overlap" and not self.mark(day, email, "sending", only="new"):
                continue
            try:
                self.mailer(email, f"Takings on {day}: {cents / 100:.2f}")
                self.mark(day, email, "sent")
            except Exception:
                log.exception("the mail to %s waits for the next run", email)
                self.mark(day, email, "new")


class Hooks(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        action = {"/report": self.server.owner.report, "/prune": prune}.get(self.path)
        if not hmac.compare_digest(self.headers.get("X-Webhook-Secret", "").encode(),
                                   os.environ["DIGEST_SECRET"].encode()):
            status = 401
        elif action is None:
            status = 404
        else:
            try:
                action()
                status = 202
            except Exception:
                log.exception("%s failed", self.path)
                status = 500
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, text, *values):
        log.info(text, *values)


@cli.command()
def subscribe(email: str):
    with database() as db:
        db.execute("INSERT OR IGNORE INTO subscribers VALUES (?)", [email])


@cli.command()
def unsubscribe(email: str):
    with database() as db:
        db.execute("DELETE FROM subscribers WHERE email = ?", [email])


@cli.command()
def sale(cents: int):
    with database() as db:
        db.execute("INSERT INTO sales VALUES (?, ?)", [now().isoformat(), cents])


@cli.command("prune")
def prune_now():
    typer.echo(f"{prune()} old sales removed")


@cli.command()
def install(public_url: str, project: int = 123):
    """Creates or corrects the schedules. It is safe to run again."""
    env = os.environ
    api = NewAPIClientWithAccount(env["SCHEDULER0_BASE_URL"], "v1", env["SCHEDULER0_API_KEY"],
                                  env["SCHEDULER0_API_SECRET"], env["SCHEDULER0_ACCOUNT_ID"])
    try:
        executors = {e["name"]: e["id"] for e in everything(api.list_executors, "executors")}
        jobs = {j.get("data"): j for j in everything(api.list_jobs, "jobs", project_id=str(project))}
        for task, spec in SCHEDULES.items():
            name = f"digest-{task}"
            target = dict(name=name, type="webhook_url", webhook_url=f"{public_url}/{task}",
                          webhook_method="GET" if BUG == "wrong_method" and task == "prune" else "POST",
                          webhook_secret=env["DIGEST_SECRET"])
            if name in executors:
                api.update_executor(executors[name], ExecutorUpdateRequestBody(modified_by="digest", **target))
            else:
                executors[name] = api.create_executor(ExecutorRequestBody(created_by="digest", **target))["data"]["id"]
            job = dict(project_id=project, executor_id=executors[name], timezone="UTC", spec=spec, data=name,
                       retry_max=5)
            if name in jobs:
                api.update_job(jobs[name]["id"], JobUpdateRequestBody(modified_by="digest", status="active", **job))
            else:
                finish(api, api.create_job(JobRequestBody(created_by="digest", **job))["data"])
    except (requests.RequestException, RuntimeError) as error:
        typer.echo(f"not installed, please run this again: {error}", err=True)
        raise typer.Exit(1) from error
    typer.echo("installed")


def everything(fetch, key, **filters):
    rows = []
    while page := fetch(limit=100, offset=len(rows), **filters)["data"].get(key):
        rows += page
        if len(page) < 100:
            break
    return rows


def finish(api, task_id):
    for _ in range(10):
        task = api.get_async_task(task_id)["data"]
        if task["state"] == 2:
            return
        if task["state"] == 3:
            raise RuntimeError(task["output"])
        time.sleep(0.2)
    raise RuntimeError("the scheduler is still busy")


@cli.command()
def listen(port: int = 8080):
    with Daemon(lambda to, subject: typer.echo(f"{to}: {subject}"), port):
        threading.Event().wait()


if __name__ == "__main__":
    cli()
