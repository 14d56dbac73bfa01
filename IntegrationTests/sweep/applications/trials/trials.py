"""Free trials: Scheduler0 calls back when one runs out, and the customer drops to the free plan."""
import hmac
import json
import logging
import time
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial

import requests
from fastapi import FastAPI, Header, HTTPException
from pydantic import BaseModel, Field
from scheduler0.types import JobDeleteRequestBody, JobRequestBody
from sqlalchemy import ForeignKey, select, update
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, sessionmaker

log = logging.getLogger("trials")
ACTOR = "trials-service"


class Base(DeclarativeBase):
    pass


class Trial(Base):
    __tablename__ = "trials"
    customer: Mapped[str] = mapped_column(primary_key=True)
    status: Mapped[str] = mapped_column(default="running")
    ends_at: Mapped[int]  # Unix time
    job_id: Mapped[int | None]


class Email(Base):
    """Outbox, drained by the mailer."""
    __tablename__ = "emails"
    id: Mapped[int] = mapped_column(primary_key=True)
    customer: Mapped[str] = mapped_column(ForeignKey("trials.customer"))
    template: Mapped[str]


class Term(BaseModel):
    days: int = Field(ge=1, le=90)


class SchedulingError(Exception):
    pass


@dataclass
class Timers:
    """One-time jobs. A spare one is harmless, because the webhook checks it against the trial."""
    client: object
    project_id: int
    executor_id: int

    def __post_init__(self):
        # The SDK sets no timeout of its own.
        self.client.session.request = partial(self.client.session.request, timeout=(3, 10))

    def start(self, customer: str, ends_at: int) -> int:
        job = JobRequestBody(
            project_id=self.project_id, executor_id=self.executor_id, created_by=ACTOR, timezone="UTC", retry_max=3,
            start_date=datetime.fromtimestamp(ends_at, UTC).isoformat(),
            data=json.dumps({"customer": customer, "ends_at": ends_at}))
        for pause in (0.2, 0.8, None):
            try:
                return self._job_of(self.client.create_job(job)["data"])
            except requests.RequestException as error:
                refused = error.response is not None and error.response.status_code in (400, 401, 403, 422)
                if refused or pause is None:
                    raise SchedulingError(str(error)) from error
                time.sleep(pause)

    def _job_of(self, request_id: str) -> int:
        for attempt in range(8):
            task = self.client.get_async_task(request_id)["data"]
            if task["state"] == 3:
                raise SchedulingError(task["output"])
            if task["state"] == 2 and task.get("output"):
                output = json.loads(task["output"])
                # A task that was redone after a change of leader lists only IDs.
                return output["data"][0] if isinstance(output, dict) else output[0]["id"]
            time.sleep(0.1 * attempt)
        raise SchedulingError(f"task {request_id} did not finish")

    def discard(self, job_id: int) -> None:
        try:
            self.client.delete_job(str(job_id), JobDeleteRequestBody(deleted_by=ACTOR))
        except requests.RequestException:
            log.warning("job %s was not deleted; it will be ignored when it fires", job_id, exc_info=True)


def create_app(engine, timers: Timers, webhook_secret: str, now=lambda: datetime.now(UTC)) -> FastAPI:
    app = FastAPI(title="Trials")
    sessions = sessionmaker(engine, expire_on_commit=False)

    def start_timer(customer, ends_at):
        try:
            return timers.start(customer, ends_at)
        except SchedulingError as error:
            log.error("no timer for %s: %s", customer, error)
            raise HTTPException(503, "Please try again", headers={"Retry-After": "5"}) from error

    def running_trial(db, customer):
        trial = db.get(Trial, customer, with_for_update=True)
        if trial is None or trial.status != "running":
            raise HTTPException(409, "No running trial")
        return trial

    @app.put("/trials/{customer}", status_code=201)
    def begin(customer: str, term: Term):
        with sessions.begin() as db:
            if db.get(Trial, customer):
                raise HTTPException(409, "One trial per customer")
            ends_at = int((now() + timedelta(days=term.days)).timestamp())
            db.add(Trial(customer=customer, ends_at=ends_at, job_id=start_timer(customer, ends_at)))
        return {"ends_at": ends_at}

    @app.post("/trials/{customer}/extend")
    def extend(customer: str, term: Term):
        with sessions.begin() as db:
            trial = running_trial(db, customer)
            old_job = trial.job_id
            trial.ends_at = max(trial.ends_at, int(now().timestamp())) + term.days * 86400
            trial.job_id = start_timer(customer, trial.ends_at)
        timers.discard(old_job)
        return {"ends_at": trial.ends_at}

    @app.post("/trials/{customer}/convert", status_code=204)
    def convert(customer: str):
        with sessions.begin() as db:
            trial = running_trial(db, customer)
            trial.status = "paid"
        timers.discard(trial.job_id)

    @app.get("/trials/{customer}")
    def show(customer: str):
        with sessions() as db:
            trial = db.get(Trial, customer)
            if trial is None:
                raise HTTPException(404)
            emails = db.scalars(select(Email.template).where(Email.customer == customer)).all()
            return {"status": trial.status, "ends_at": trial.ends_at, "emails": emails}

    @app.post("/hooks/trial-ended", status_code=204)
    def trial_ended(payload: dict, x_webhook_secret: str = Header("")):
        if not hmac.compare_digest(x_webhook_secret.encode(), webhook_secret.encode()):
            raise HTTPException(401)
        with sessions.begin() as db:
            for run in payload["jobs"] if payload.get("aggregated") else [payload]:
                timer = json.loads(run["job"]["data"])
                expired = db.execute(
                    update(Trial)
                    .where(Trial.customer == timer["customer"])
                    .where(Trial.status == "running", Trial.ends_at == timer["ends_at"])
                    .values(status="expired"))
                if expired.rowcount:
                    db.add(Email(customer=timer["customer"], template="trial-ended"))

    return app
