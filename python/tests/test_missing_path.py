"""Without a path, an application does not get the webhooks of executor 456. A test that meant it to fails."""


START = """
import pytest

def app(environ, start_response): start_response("200 OK", [])

@pytest.fixture
def world(scheduler0_mock):
    scheduler0_mock.call("POST", "jobs", {"spec": "@every 24h", "executorId": 456})
    scheduler0_mock.advance(days=1)
    scheduler0_mock.deliver_to(app)
    return scheduler0_mock
"""


def test_a_passing_test_whose_target_got_nothing_fails(fails):
    text = fails(START + """
def test_application(world): world.advance(days=1)

def test_function_with_two_parameters(world):
    world.deliver_to(lambda payload, db: None)
    world.advance(days=2)

def test_url(world):
    world.deliver_to(world.url)
    world.advance(days=3)
    world.deliver_to(None)
""", failed=3)
    assert text.count('accept_difference="missing-handler"') >= 3
    assert text.count('interface="function"') == 1


def test_the_report_of_a_failed_test_names_the_path(fails):
    text = fails(START + "def test_it(world): assert world.advance(days=1).failed", "--disable-warnings")
    assert "Pass the handler's path" in text


def test_correct_tests_pass(passes):
    text = passes(START + """
def test_nothing_runs(world): pass

def test_reads_the_sink(world):
    world.advance(days=1)
    world.sink("quickstart").wait(2)

def test_scripts_the_outcomes(world):
    world.outcomes(456, "failure")
    world.advance(days=1)

def test_has_an_executor_for_the_application(world):
    executor = {"name": "app", "type": "webhook_url", "webhookUrl": world.url + "/due", "webhookMethod": "POST"}
    world.client()._post("/executors", {**executor, "createdBy": "app"})
    world.advance(days=1)

@pytest.mark.parametrize("arguments", [(app, "/due"), (len,), (None,)])
def test_changes_the_target(world, arguments):
    world.deliver_to(*arguments)
    world.advance(days=1)
""", count=7).stdout.str()
    assert "missing-handler" not in text
