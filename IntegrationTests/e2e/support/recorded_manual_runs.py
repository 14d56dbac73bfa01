"""More scenarios for record_runs.py: manual runs between scheduled ones. Each fails at its end."""

from application import api
from test_jobs import read_all
from test_scenarios import DAILY, each_profile


@each_profile
def test_manual_runs(scheduler0_mock, profile):
    api(scheduler0_mock, "POST", "jobs", [DAILY])
    for _ in range(2):
        scheduler0_mock.run(1)
        scheduler0_mock.run(1)
        scheduler0_mock.advance(days=1)
    scheduler0_mock.sink("quickstart").received()
    read_all(scheduler0_mock)
