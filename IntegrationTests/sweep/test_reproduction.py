"""The command that a finding prints."""

import shlex

from cases import sweep
from projects import SWEEP

CONFTEST = """
def pytest_addoption(parser):
    parser.addoption("--region", choices=["eu"])
    parser.addoption("--range", nargs=2, type=int)
    parser.addoption("-T", "--service-token")
    for name in "slow no-auth".split():
        parser.addoption(f"--{name}", action="store_true")
    for name in "mail-password db db-pass api-keys secret-value header authors bypass".split():
        parser.addoption(f"--{name}")
"""
TESTS = """
import datetime, os

def test_it(scheduler0_mock, pytestconfig):
    assert (pytestconfig.option.region, datetime.date.today().month) == ("eu", 1)
    sent = []
    scheduler0_mock.deliver_to(lambda webhook: sent.append(1))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert len(set(sent) if "FIXED" in os.environ else sent) == 1
"""
KEPT = """
    -c pytest.ini -o xfail_strict=true -pno:doctest --scheduler0-mock-profile documented --scheduler0-mock-sync-time
    --scheduler0-mock-execution-quota 2 --scheduler0-mock-webhook-timeout=1m --region eu --range -1 2 --rootdir . --slow
    --no-auth --authors ada --bypass cache
""".split()
LEFT_OUT = f"""
    . -xvv -k test_it --tb short --junitxml out.xml --scheduler0-mock-token hush --mail-password=hush {SWEEP}-budget 1
    --scheduler0-mock-min-coverage 0 --scheduler0-mock-save saved --scheduler0-mock-strict --deselect other
    --db postgres://me:hush@localhost -o scheduler0_mock_token=hush --override-ini=API_KEY=hush
    -T hush --db-pass hush --api-keys hush --secret-value hush --db https://hush@localhost/1 --header X-Api-Key:hush
""".split() + ["--header", "Bearer hush", "--db", '{"accessToken": "hush"}']


def test_it_has_the_options_that_the_test_needs_and_passes_after_the_fix(tmp_path, run_pytest):
    (tmp_path / "conftest.py").write_text(CONFTEST)
    (tmp_path / "pytest.ini").write_text(f"[pytest]\naddopts = {SWEEP}")
    (row,) = sweep(tmp_path, "", TESTS, *KEPT, *LEFT_OUT).rows
    command = shlex.split(row["command"])[3:]
    assert command == ["test_it.py::test_it", *KEPT, "--scheduler0-mock-variant", "webhook-twice"]
    assert "assert 2 == 1" in run_pytest(*command).stdout
    assert run_pytest(*command, FIXED="1").returncode == 0
