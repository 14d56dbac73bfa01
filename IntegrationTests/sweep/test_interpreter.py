"""What depends on the version of Python: bytecode, frames, threads and the clock.

`make test-python-versions` also runs this file under the oldest and the newest Python.
"""

import re
from pathlib import Path

from cases import CANCEL, rules, sweep
from projects import only

ERRORS = CANCEL + """
import asyncio, json

def subscript(webhook): return webhook["x"]
def call(webhook): return int("x", base=10)
def in_argument(webhook): raise KeyError(webhook["x"])
async def awaited(webhook): return (await asyncio.sleep(0)).x
def deep(webhook, depth=400): return deep(webhook, depth - 1) if depth else webhook["x"]
def own(webhook): raise KeyError("x")
def of_library(webhook): return json.loads("x")

def chained(webhook):
    try:
        with suppress(OSError):
            webhook["x"]
    except KeyError as error:
        raise ValueError("x") from error

def delete(client): client.delete_job(1, JobDeleteRequestBody("app"))
def raises(client): delete(client)
def hides(client): cancel(client)
def crashes(client): return {True: 1}[says(client)]

def says(client):
    with suppress(OSError):
        delete(client)
        return True
    return False

async def later(function, client):
    await asyncio.sleep(0)
    result = function(client)
    await asyncio.sleep(0.001)
    return result
"""
CRASHES, REFUSALS = ["subscript", "call", "in_argument", "awaited", "deep"], ["own", "of_library", "chained"]
RESULTS = {
    "raises": "error-reported", "hides": "error-hidden", "says": "result-changed", "crashes": "error-became-crash",
}
ERROR_TESTS = f"""
@pytest.mark.parametrize("name", {CRASHES + REFUSALS})
def test_handler(scheduler0_mock, name):
    scheduler0_mock.deliver_to(getattr(app, name))
    add_job(scheduler0_mock)
    app.cancel(scheduler0_mock.client())
    scheduler0_mock.advance(days=1)

@pytest.mark.parametrize("name", {list(RESULTS)})
@pytest.mark.parametrize("style", ["async", "plain"])
def test_result(scheduler0_mock, style, name):
    async def main():
        await app.later(getattr(app, name), scheduler0_mock.client())
    add_job(scheduler0_mock)
    asyncio.run(main()) if style == "async" else getattr(app, name)(scheduler0_mock.client())
    assert scheduler0_mock.jobs() == []

def helper(client):
    client.list_projects()

def application(client):
    try:
        client.list_projects()
    except OSError:
        pass

@pytest.mark.parametrize("function", [helper, application])
def test_among_tests(scheduler0_mock, function):
    function(scheduler0_mock.client())
"""


def test_errors_and_results_are_read(tmp_path):
    result = sweep(tmp_path, ERRORS, ERROR_TESTS, only("transient-503"))
    assert "self-check" not in result.output
    assert rules(result, "handler-crashes") == {
        **dict.fromkeys(CRASHES, ["handler-accident"]), **dict.fromkeys(REFUSALS, ["handler-raised"]),
    }, result.output
    assert rules(result, "transient-503") == {
        **dict.fromkeys([*CRASHES, *REFUSALS, "application"], ["test-passed"]),
        **{name: [rule, rule] for name, rule in RESULTS.items()},
    }, result.output


def test_unknown_bytecode_is_named_and_leaves_only_risks(tmp_path):
    (tmp_path / "conftest.py").write_text("""
import types
from scheduler0_mock.sweep import bytecode
bytecode.dis = types.SimpleNamespace(opname=["NEW"] * 256)
""")
    result = sweep(tmp_path, ERRORS, ERROR_TESTS, only("transient-503"), "-k", "subscript or hides")
    expected = {"subscript": ["test-passed", "handler-raised"], "hides": ["self-check-failed"] * 2}
    assert (result.exit_code, rules(result, "")) == (0, expected), result.output
    assert result.output.count("this Python's bytecode is unknown") == 2


def test_threads_take_turns_in_the_application_and_not_in_its_fakes(tmp_path):
    application = """
import asyncio, concurrent.futures, threading
pool = concurrent.futures.ThreadPoolExecutor(2)
list(pool.map(threading.Barrier(2).wait, [None, None]))  # Both threads are now older than any rerun.

def correct(store, sent, webhook):
    if store.increment() == 1:
        sent.append(1)

async def correct_in_thread(store, sent, webhook):
    if await asyncio.to_thread(store.increment) == 1:
        sent.append(1)

def racy(store, sent, webhook):
    if store.read() == 0:
        store.increment()
        sent.append(1)

async def racy_in_pool(*arguments): await asyncio.wrap_future(pool.submit(racy, *arguments))
"""
    tests = """
class Store(dict):
    def read(self): return self.get("count", 0)

    def increment(self):
        count = self.read() + 1
        self.update(count=count)
        return count

def racy_among_tests(store, sent, webhook):
    if not sent:
        sent.append(1)

@pytest.mark.parametrize("handler", [app.correct, app.correct_in_thread, app.racy, app.racy_in_pool, racy_among_tests])
def test_it(scheduler0_mock, handler):
    sent = []
    scheduler0_mock.deliver_to(functools.partial(handler, Store(), sent))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert sent == [1]
"""
    result = sweep(tmp_path, application, tests, only("webhook-overlap"))
    assert rules(result, "webhook-overlap") == {
        **dict.fromkeys(["correct", "correct_in_thread"], ["test-passed"]),
        **dict.fromkeys(["racy", "racy_in_pool", "racy_among_tests"], ["not-idempotent"]),
    }, result.output


def test_every_module_loads_and_the_monotonic_clock_runs_under_sync_time(tmp_path, run_pytest):
    (tmp_path / "pytest.ini").write_text("[pytest]\nscheduler0_mock_environment = 1\nscheduler0_mock_scoped_jobs = 1")
    (tmp_path / "test_it.py").write_text("""
import importlib, pkgutil, time
import scheduler0_mock as package

def test_it(scheduler0_mock):
    for module in pkgutil.walk_packages(package.__path__, "scheduler0_mock."):
        importlib.import_module(module.name)
    before = time.monotonic()
    time.sleep(0.01)
    assert time.monotonic() > before and time.time() == scheduler0_mock.now.timestamp()
""")
    result = run_pytest("--scheduler0-mock-sync-time", "-Werror")
    assert result.returncode == 0, result.stdout + result.stderr


def test_the_sample_of_the_sdk_guide_reads_precise_dates(tmp_path, run_pytest):
    guide = (Path(__file__).resolve().parents[2] / "docs/reference/sdk.md").read_text(encoding="utf-8")
    _, sdk, tests, *_ = re.findall(r"^```python\n(.*?)^```", guide, re.MULTILINE | re.DOTALL)
    (tmp_path / "tinysdk.py").write_text(sdk.replace("summary", "description"))
    (tmp_path / "test_it.py").write_text(tests.replace('"full"})', '"full"}, faults=["precise-dates", "new-field"])'))
    result = run_pytest("-o", "pythonpath=.")
    assert result.returncode == 0, result.stdout + result.stderr
