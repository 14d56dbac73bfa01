"""`run`, for jobs that would not run by themselves."""


import requests


def test_run_runs_paused_and_completed_jobs(scheduler0_mock, cli):
    scheduler0_mock.call("PUT", "state", {"jobs": [
        {"startDate": "+1h", "executorId": 456}, {"spec": "@daily", "status": "inactive", "executorId": 456}]})
    scheduler0_mock.advance(hours=2)
    for job in (1, 2):
        assert f"Job {job} succeeded" in cli("run", job, "--url", scheduler0_mock.url).stdout
    assert [job["reason"] for job in scheduler0_mock.call("GET", "jobs")["jobs"]] == ["completed", "inactive"]
    assert len(scheduler0_mock.sink("quickstart").received()) == 3


def test_run_runs_a_flask_job_while_its_scheduler_is_paused(scheduler0_mock, cli):
    job = {"id": "report", "func": "app:report", "trigger": "interval", "seconds": 60}
    assert requests.post(f"{scheduler0_mock.url}/scheduler/jobs", json=job).ok
    assert requests.post(f"{scheduler0_mock.url}/scheduler/pause").ok
    assert "succeeded" in cli("run", "flask:report", "--url", scheduler0_mock.url).stdout
