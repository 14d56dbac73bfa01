"""Many worlds, with interleaved writes, resets, snapshots and restores, checked against a model."""

import random
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

import pytest
from support.raw_world import NOW, RawWorld

from scheduler0_mock import Server


@dataclass(frozen=True)
class Model:
    jobs: tuple = ()
    flask_jobs: tuple = ()
    hours: int = 0
    webhooks: int = 0
    faults: tuple = ()


def step(world, model, saved, rng, name):
    """Applies one random operation to the world and returns the new model."""
    action = rng.choices(["job", "flask", "fault", "advance", "save", "restore", "reset"], [3, 2, 1, 3, 4, 4, 1])[0]
    if action == "job":
        start = datetime.fromisoformat(NOW) + timedelta(hours=model.hours, minutes=30)
        world.job("0 30 * * * *", data=name, startDate=start.isoformat())
        return replace(model, jobs=(*model.jobs, name))
    if action == "flask":
        world.flask_job(name, hours=1)
        return replace(model, flask_jobs=(*model.flask_jobs, name))
    if action == "fault":
        world.admin("PUT", f"faults/{name}", {"fault": "status", "where": {"path": "/features"}})
        return replace(model, faults=(*model.faults, name))
    if action == "advance":
        assert world.advance("PT1H")["fired"] == len(model.jobs + model.flask_jobs)
        return replace(model, hours=model.hours + 1, webhooks=model.webhooks + len(model.jobs))
    if action == "save":
        world.admin("PUT", f"snapshots/{name}")
        world.api("POST", "cluster/backup-to-file", {"destPath": name})
        saved.append((model, ("POST", f"/__admin/snapshots/{name}/restore")))
        saved.append((model, ("POST", "/api/v1/cluster/restore", {"filePath": name})))
        saved.append((model, ("PUT", "/__admin/state", world.admin("GET", "state"))))
    if action == "restore" and saved:
        model, request = rng.choice(saved)
        world.ok(*request)
    if action == "reset":
        world.admin("POST", "reset")
        return Model()
    return model


def observe(world):
    jobs = world.admin("GET", "jobs")["jobs"]
    now = datetime.fromisoformat(world.admin("GET", "clock")["now"])
    return Model(
        jobs=tuple(job["data"] for job in jobs if job["projectId"]),
        flask_jobs=tuple(job["data"] for job in jobs if not job["projectId"]),
        hours=(now - datetime.fromisoformat(NOW)) / timedelta(hours=1),
        webhooks=world.admin("GET", "sinks/quickstart?limit=1")["total"],
        faults=tuple(fault["name"] for fault in world.admin("GET", "faults")["faults"]),
    )


@pytest.mark.parametrize("seed", [1])
def test_worlds_follow_the_model(seed, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with Server(now=NOW, database=tmp_path / "default.db") as server:

        def run(names):
            rng = random.Random(f"{seed} {names[0]}")
            models, saved = dict.fromkeys(names, Model()), {name: [] for name in names}
            for number in range(150):
                name = rng.choice(names)
                world = RawWorld(f"{server.url}/worlds/{name}")
                models[name] = step(world, models[name], saved[name], rng, f"{name}-{number}")
                assert observe(world) == models[name], (name, number)

        # More worlds than shared connections; the default one is in a file.
        names = ["default", *(f"w{number}" for number in range(35))]
        with ThreadPoolExecutor(4) as pool:
            list(pool.map(run, [names[start::4] for start in range(4)]))
