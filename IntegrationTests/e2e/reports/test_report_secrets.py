"""No format of a report quotes a secret beside its masked copy."""

import json
import shlex
import sys

import pytest
from support.har import PROJECT, entry
from support.sweeping import SWEEP, run_pytest
from test_exit_reasons import APPLICATION, FLAGS, PYTEST_FLAGS, SWEPT, write_test

#: It has no digit, because the name of a cause leaves out words that have one.
SECRET = "QZQhushQZQhush"


@pytest.fixture
def leaking(tmp_path, monkeypatch):
    """Returns the outputs of a failed run that have a piece of the secret."""
    (tmp_path / "app.py").write_text(APPLICATION)
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(tmp_path / "r.md"))

    def find(result):
        outputs = {path.name: path.read_text() for path in tmp_path.glob("r.*")}
        assert (result.returncode, len(outputs)) == (1, 5), result
        return [name for name, text in {**outputs, "terminal": result.stdout + result.stderr}.items() if "QZQ" in text]

    return find


def with_secret_key(exchange):
    exchange["request"]["headers"].append({"name": "X-Secret-Key", "value": SECRET})
    return exchange


EXCHANGES = {
    "path": entry(f"/jobs&token={SECRET}"),
    "value": entry(data={**PROJECT, "id": SECRET, "token": SECRET}),
    "shortened value": entry(data={**PROJECT, "id": f"is {SECRET * 5}", "token": SECRET * 5}),
    "echoed header": with_secret_key(entry(data=f"bad login {SECRET}", status=418)),
    "echoed query": entry(f"/projects/1?token={SECRET}", status=418, headers=[{"name": "X-Seen", "value": SECRET}]),
    "gateway page": with_secret_key(entry(status=403, content={"mimeType": "text/html", "text": f"<p>{SECRET}</p>"})),
}


@pytest.mark.parametrize("name", EXCHANGES)
def test_a_finding_does_not_quote_a_secret_of_its_exchange(cli, tmp_path, leaking, name):
    (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": [entry(), EXCHANGES[name], EXCHANGES[name]]}}))
    assert leaking(cli("contract", "--har=a.har", *FLAGS)) == []


def test_an_older_baseline_with_a_secret_in_a_path_still_applies(cli, tmp_path):
    (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": [entry(), EXCHANGES["path"]]}}))
    cause = f"a path of the document, not GET /api/#/jobs&token={SECRET}"
    (tmp_path / "accepted.json").write_text(json.dumps({"accepted": [{"cause": cause}]}))
    assert "GREEN: nothing new; 1 accepted" in cli("contract", "--har=a.har", "--baseline=accepted.json").stdout


def test_the_sweep_masks_the_failure_of_a_test(tmp_path, leaking):
    create = "app.create_job_and_ignore_errors(scheduler0_mock.url)"
    write_test(tmp_path, f"{create}; assert scheduler0_mock.jobs(), 'token={SECRET}'")
    assert leaking(run_pytest(tmp_path, SWEEP, *PYTEST_FLAGS)) == []


def test_the_sweep_masks_the_failure_of_a_command_and_keeps_its_reproduction(cli, tmp_path, leaking):
    (tmp_path / "swept.py").write_text(f"{SWEPT.strip()}, 'token={SECRET}'")
    assert leaking(cli("sweep", "--budget=2", "--all", *FLAGS, "--", sys.executable, "swept.py", "--auth=none")) == []
    command = json.loads((tmp_path / "r.json").read_text())["findings"][0]["advice"].partition("Reproduce: ")[2]
    assert command.endswith("--auth=none") and SECRET in cli(*shlex.split(command)[1:]).stderr
