import pytest
from fastapi.testclient import TestClient
from sqlalchemy import create_engine

from trials import Base, Timers, create_app


@pytest.fixture
def api(scheduler0_mock, tmp_path):
    engine = create_engine(f"sqlite:///{tmp_path}/trials.db")
    Base.metadata.create_all(engine)
    app = create_app(engine, Timers(scheduler0_mock.client(), 123, 456), "hook-secret", lambda: scheduler0_mock.now)
    with TestClient(app) as client:
        scheduler0_mock.deliver_to(app, "/hooks/trial-ended", secret="hook-secret")
        yield client
    engine.dispose()
