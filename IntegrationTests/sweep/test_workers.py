"""A worker that reports its executions at least once."""

from cases import rules, sweep
from projects import only

WORKER = """
import uuid
from scheduler0.types import LocalExecutionReport

def run(unsent):
    unsent.append(LocalExecutionReport(job_id=1, unique_id=str(uuid.uuid4()), state=1))

def flush(client, unsent, style):
    try:
        client.report_local_executions(457, unsent)
    except OSError:
        if style == "keeps":
            return
        if style == "runs_again":
            unsent.clear()
            return run(unsent)
        if style == "retries":
            client.report_local_executions(457, unsent)
    unsent.clear()
"""
TESTS = """
@pytest.mark.scheduler0_mock(profile="server", seed={
    "extends": "quickstart", "executors": [{"id": 457, "name": "laptop", "command": "./export.sh"}],
    "jobs": [{"spec": "0 0 * * * *", "startDate": "2026-01-05T09:00:00Z", "executorId": 457}]})
@pytest.mark.parametrize("style", ["keeps", "retries", "drops", "runs_again"])
def test_it(scheduler0_mock, style):
    client, unsent = scheduler0_mock.client(), []
    for _ in range(2):
        scheduler0_mock.advance(hours=1)
        app.run(unsent)
        app.flush(client, unsent, style)
    assert client.get_execution_totals(123)["data"]["success"] == 2
"""


def test_only_rows_that_come_again_with_their_unique_id_are_a_risk(tmp_path):
    result = sweep(tmp_path, WORKER, TESTS, only("response-lost", "transient-503"))
    assert rules(result, "") == {
        "keeps": ["report-repeated", "test-passed"],
        "retries": ["retry-noticed", "test-passed"],
        "drops": ["test-passed", "error-hidden"],
        "runs_again": ["error-hidden", "test-passed"],
    }, result.output
    assert "count executions by uniqueId" in result.output
