"""Appointment book that texts each patient a day before the visit."""
import hmac
import json
import logging
import time
import uuid
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import requests
from fastapi import FastAPI, Header, HTTPException
from pydantic import BaseModel, NaiveDatetime
from scheduler0.types import JobDeleteRequestBody, JobRequestBody
from sqlalchemy import create_engine, update
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, sessionmaker

log = logging.getLogger(__name__)
ZONE = ZoneInfo("America/Chicago")


class Base(DeclarativeBase):
    pass


class Appointment(Base):
    __tablename__ = "appointments"
    id: Mapped[int] = mapped_column(primary_key=True)
    phone: Mapped[str]
    starts_at: Mapped[datetime]
    token: Mapped[str] = mapped_column(unique=True)
    job_id: Mapped[int | None]
    reminded: Mapped[bool] = mapped_column(default=False)


class Booking(BaseModel):
    phone: str
    starts_at: NaiveDatetime


class ClusterSession(requests.Session):
    def request(self, method, url, **kwargs):
        kwargs["timeout"] = 5
        for _ in range(3):
            response = super().request(method, url, allow_redirects=False, **kwargs)
            if not response.is_redirect:
                return response
            url = requests.compat.urljoin(url, response.headers["Location"])
        raise requests.TooManyRedirects(url)


def with_retries(call):
    for attempt in range(4):
        try:
            return call(attempt)
        except requests.RequestException as error:
            status = 503 if error.response is None else error.response.status_code
            if attempt == 3 or (status < 500 and status != 429):
                raise HTTPException(503, "The reminder service is unavailable") from error
            time.sleep(0.2 * 2**attempt)


class Reminders:
    def __init__(self, client, project_id, executor_id):
        client.session = ClusterSession()
        self.client, self.project_id, self.executor_id = client, project_id, executor_id

    def schedule(self, token, when):
        body = JobRequestBody(project_id=self.project_id, executor_id=self.executor_id, timezone=ZONE.key, data=token,
                              start_date=when.astimezone(ZONE).isoformat(), retry_max=3, created_by="clinic")

        def submit(attempt):
            # An earlier attempt may have gone through; if so it is among the newest jobs.
            if attempt:
                for job in self.client.list_jobs(str(self.project_id), limit=100)["data"].get("jobs") or []:
                    if job.get("data") == token:
                        return job["id"]
            return self.wait(self.client.create_job(body)["data"])

        return with_retries(submit)

    def wait(self, request_id):
        deadline = time.monotonic() + 15
        while time.monotonic() < deadline:
            task = with_retries(lambda _: self.client.get_async_task(request_id))["data"]
            if task["state"] == 3:
                break
            if task["state"] == 2 and task["output"]:
                return json.loads(task["output"])[0]["id"]
            time.sleep(0.1)
        raise HTTPException(503, "The reminder could not be scheduled")

    def discard(self, job_id):
        """Best effort: a job whose token is no longer on file does nothing when it runs."""
        try:
            with_retries(lambda _: self.client.delete_job(str(job_id), JobDeleteRequestBody(deleted_by="clinic")))
        except HTTPException:
            log.warning("could not delete job %s", job_id, exc_info=True)


def create_app(database_url, reminders, secret, send_sms, now=lambda: datetime.now(UTC)):
    engine = create_engine(database_url)
    Base.metadata.create_all(engine)
    sessions = sessionmaker(engine, expire_on_commit=False)
    app = FastAPI()

    def plan(booking, token):
        when = max(booking.starts_at.replace(tzinfo=ZONE) - timedelta(days=1), now() + timedelta(minutes=5))
        return reminders.schedule(token, when)

    def load(db, appointment_id):
        if appointment := db.get(Appointment, appointment_id):
            return appointment
        raise HTTPException(404)

    @app.post("/appointments", status_code=201)
    def book(booking: Booking):
        token = uuid.uuid4().hex
        appointment = Appointment(**booking.model_dump(), token=token, job_id=plan(booking, token))
        with sessions.begin() as db:
            db.add(appointment)
        return {"id": appointment.id}

    @app.put("/appointments/{appointment_id}", status_code=204)
    def move(appointment_id: int, booking: Booking):
        with sessions.begin() as db:
            appointment = load(db, appointment_id)
            old_job = appointment.job_id
            appointment.token = uuid.uuid4().hex
            appointment.job_id = plan(booking, appointment.token)
            appointment.phone, appointment.starts_at, appointment.reminded = booking.phone, booking.starts_at, False
        reminders.discard(old_job)

    @app.delete("/appointments/{appointment_id}", status_code=204)
    def cancel(appointment_id: int):
        with sessions.begin() as db:
            appointment = load(db, appointment_id)
            db.delete(appointment)
        reminders.discard(appointment.job_id)

    @app.post("/hooks/reminder", status_code=204)
    def remind(payload: dict, x_webhook_secret: str = Header("")):
        if not hmac.compare_digest(x_webhook_secret.encode(), secret.encode()):
            raise HTTPException(401)
        claim = update(Appointment).where(Appointment.token == payload["job"].get("data"))
        claim = claim.where(Appointment.reminded.is_(False))
        with sessions.begin() as db:
            if due := db.scalar(claim.values(reminded=True).returning(Appointment)):
                send_sms(due.phone, f"See you on {due.starts_at:%b %d at %H:%M}")

    return app
