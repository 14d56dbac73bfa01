"""Which code counts as the application."""

from cases import CANCEL, HEADER, rules, sweep
from projects import Sweep, only


def test_a_file_is_a_test_if_pytest_collects_a_test_from_it(tmp_path):
    (tmp_path / "app.py").write_text(CANCEL + "def due(find, webhook): find(1)")
    (tmp_path / "ab_test.py").write_text('""">>> 1\n1\n"""\ndef find(key): return {}[key]')
    (tmp_path / "jobs_test.py").write_text(HEADER + """
import ab_test

def helper(key): return {}[key]
def fake(key): return helper(key)

@pytest.mark.parametrize("find", [fake, ab_test.find])
def test_it(scheduler0_mock, find):
    scheduler0_mock.deliver_to(functools.partial(app.due, find))
    add_job(scheduler0_mock)
    app.cancel(scheduler0_mock.client())
    scheduler0_mock.advance(days=1)
""")
    result = Sweep(tmp_path, only("transient-503"), "--doctest-modules")
    assert rules(result, "handler-crashes") == {"fake": ["handler-raised"], "find": ["handler-accident"]}, result.output
    assert "the error arose in a fake" in result.output


def test_the_sdk_is_the_application_only_if_it_is_named(tmp_path, run_pytest):
    tests = """
from scheduler0.types import ProjectRequestBody

def test_it(scheduler0_mock):
    client = scheduler0_mock.client()
    client.create_project(ProjectRequestBody(name="Tea", description="Leaves", created_by="me"))
    assert client.list_projects()["data"]["total"] == 2
"""
    result = sweep(tmp_path, "", tests, "--scheduler0-mock-source=scheduler0")
    assert (result.exit_code, rules(result, "transient-503")) == (0, {"test_it": ["error-reported"] * 2}), result.output
    unnamed = run_pytest("--scheduler0-mock-sweep")
    assert (unnamed.returncode, "pass --scheduler0-mock-source scheduler0" in unnamed.stdout) == (1, True)
