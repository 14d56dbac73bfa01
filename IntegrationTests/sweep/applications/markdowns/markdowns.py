"""Planned price changes for a web shop. Merchandisers upload a sheet; each row takes effect at its time."""
import hmac
import json
import sqlite3
import time
import uuid
from datetime import UTC, datetime, timedelta

import requests
from flask import Blueprint, Flask, abort, current_app, g, request
from scheduler0 import NewAPIClientWithAccount
from scheduler0.types import JobRequestBody

SCHEMA = """
CREATE TABLE IF NOT EXISTS prices (sku TEXT PRIMARY KEY, cents INTEGER NOT NULL, since TEXT NOT NULL);
CREATE TABLE IF NOT EXISTS changes (
    id TEXT PRIMARY KEY, sheet TEXT NOT NULL, sku TEXT NOT NULL, cents INTEGER NOT NULL, at TEXT NOT NULL,
    state TEXT NOT NULL DEFAULT 'planned');
CREATE TABLE IF NOT EXISTS history (sku TEXT NOT NULL, cents INTEGER NOT NULL, at TEXT NOT NULL);
"""
BATCH = 100  # the most that POST /jobs takes
LEAD = timedelta(minutes=5)
shop = Blueprint("shop", __name__)


class NotScheduled(Exception):
    pass


class Bounded(requests.Session):
    def request(self, *args, **kwargs):
        return super().request(*args, timeout=15, **kwargs)


def db():
    if "db" not in g:
        g.db = sqlite3.connect(current_app.config["DATABASE"])
        g.db.row_factory = sqlite3.Row
    return g.db


def parse(row):
    at = datetime.fromisoformat(row["at"])
    if at.tzinfo is None or at < current_app.config["CLOCK"]() + LEAD:
        raise ValueError(f"{row['at']} needs an offset and must be five minutes ahead")
    if not isinstance(row["cents"], int) or row["cents"] <= 0:
        raise ValueError("cents must be a positive whole number")
    return {"id": uuid.uuid4().hex, "sku": str(row["sku"]), "cents": row["cents"],
            "at": at.astimezone(UTC).isoformat(timespec="seconds")}


def confirm(client, request_id):
    deadline = time.monotonic() + 10
    while time.monotonic() < deadline:
        state = client.get_async_task(request_id)["data"]["state"]
        if state == 2:
            return
        if state == 3:
            raise NotScheduled(f"task {request_id} failed")
        time.sleep(0.25)
    raise NotScheduled(f"task {request_id} timed out")


def schedule(changes):
    config, client = current_app.config, current_app.extensions["scheduler0"]
    jobs = [JobRequestBody(project_id=config["PROJECT_ID"], executor_id=config["EXECUTOR_ID"], timezone="UTC",
                           start_date=change["at"], data=json.dumps({"change": change["id"]}),
                           retry_max=3, created_by="markdowns") for change in changes]
    for start in range(0, len(jobs), BATCH):
        confirm(client, client.batch_create_jobs(jobs[start:start + BATCH])["data"])


@shop.post("/sheets")
def upload():
    try:
        changes = [parse(row) for row in request.get_json()["rows"]]
    except (KeyError, TypeError, ValueError) as error:
        return {"error": f"bad sheet: {error}"}, 400
    # Jobs first: if we fail half way, they point at changes that do not exist and do nothing.
    try:
        schedule(changes)
    except (requests.RequestException, NotScheduled):
        current_app.logger.exception("sheet not scheduled")
        return {"error": "nothing was planned, please upload the sheet again"}, 503
    sheet = uuid.uuid4().hex
    with db():
        db().executemany("INSERT INTO changes (id, sheet, sku, cents, at) VALUES (:id, :sheet, :sku, :cents, :at)",
                         [{**change, "sheet": sheet} for change in changes])
    return {"sheet": sheet, "planned": len(changes)}, 201


@shop.delete("/sheets/<sheet>")
def withdraw(sheet):
    # Their jobs still fire once, and find nothing to do.
    with db():
        done = db().execute("UPDATE changes SET state = 'withdrawn' WHERE sheet = ? AND state = 'planned'", (sheet,))
    return {"withdrawn": done.rowcount}


@shop.get("/prices/<sku>")
def price(sku):
    row = db().execute("SELECT cents FROM prices WHERE sku = ?", (sku,)).fetchone() or abort(404)
    history = db().execute("SELECT cents FROM history WHERE sku = ? ORDER BY at", (sku,))
    return {"cents": row["cents"], "history": [old["cents"] for old in history]}


def apply_change(change_id):
    with db():
        claimed = db().execute("UPDATE changes SET state = 'applied' WHERE id = ? AND state = 'planned'", (change_id,))
        if not claimed.rowcount:
            return
        change = dict(db().execute("SELECT * FROM changes WHERE id = ?", (change_id,)).fetchone())
        db().execute("INSERT INTO history VALUES (:sku, :cents, :at)", change)
        # A late delivery must not undo a newer price.
        db().execute("""INSERT INTO prices VALUES (:sku, :cents, :at) ON CONFLICT (sku)
                        DO UPDATE SET cents = :cents, since = :at WHERE since <= :at""", change)


@shop.post("/hooks/scheduler0")
def due():
    given = request.headers.get("X-Webhook-Secret", "")
    if not hmac.compare_digest(given.encode(), current_app.config["WEBHOOK_SECRET"].encode()):
        abort(401)
    body = request.get_json()
    for run in body["jobs"] if body.get("aggregated") else [body]:
        apply_change(json.loads(run["job"]["data"])["change"])
    return "", 204


def create_app(**overrides):
    app = Flask(__name__)
    app.config["CLOCK"] = lambda: datetime.now(UTC)
    app.config.from_prefixed_env("MARKDOWNS")
    app.config.update(overrides)
    client = NewAPIClientWithAccount(app.config["SCHEDULER_URL"], "v1", app.config["API_KEY"],
                                     app.config["API_SECRET"], str(app.config["ACCOUNT_ID"]))
    client.session = Bounded()
    app.extensions["scheduler0"] = client
    app.register_blueprint(shop)

    @app.teardown_appcontext
    def close_db(_error):
        if "db" in g:
            g.pop("db").close()

    with app.app_context():
        db().executescript(SCHEMA)
    return app
