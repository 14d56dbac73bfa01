"""A test whose clock could never reach its job fails as `clocks-differ`."""

from datetime import datetime, timedelta, timezone

import pytest
from support.raw_world import JOB, RawWorld

TOMORROW = (datetime.now(timezone.utc) + timedelta(days=1)).strftime("%Y-%m-%dT09:14:37Z")


@pytest.mark.parametrize("steps, options, fails", [
    ("late advance", {}, True),
    ("flask advance", {}, True),
    ("read late advance", {}, True),
    ("far advance", {}, True),
    ("read far advance", {}, True),
    ("late", {}, False),
    ("late zero", {}, False),
    ("late advance delete", {}, False),
    ("late pause advance", {}, False),
    ("late early advance", {}, False),
    ("late run advance", {}, False),
    ("yearly advance", {"now": "2026-12-01T00:00:00Z", "profile": "documented"}, False),
    ("seed advance", {}, False),
    ("late advance", {"now": "2026-12-31T00:00:00Z"}, False),
    ("late advance", {"syncTime": True}, False),
    ("late advance", {"acceptDifferences": ["clocks-differ"]}, False),
    ("late advance", {"strict": False}, False),
])
def test_the_rule(scheduler0_mock, steps, options, fails):
    world, raw = scheduler0_mock, RawWorld(scheduler0_mock.url)
    world.call("PUT", "test", {"options": options, "report": True})
    actions = {
        "late": lambda: raw.job("", startDate=TOMORROW),
        "read": lambda: world.now,
        "far": lambda: raw.job("", startDate="2090-07-01T09:30:00+02:00"),
        "early": lambda: raw.job("", startDate="2026-01-01T09:00:00Z"),
        "yearly": lambda: raw.job("0 0 0 1 11 *"),
        "flask": lambda: raw.flask_job("tea", days=1, start_date=TOMORROW),
        "seed": lambda: world.load({"extends": "quickstart", "jobs": [{**JOB, "startDate": TOMORROW}]}),
        "advance": lambda: world.advance(days=2),
        "zero": lambda: world.advance(0),
        "run": lambda: world.run(1),
        "pause": lambda: world.call("PUT", "jobs/1", {"status": "inactive"}),
        "delete": lambda: world.call("DELETE", "jobs/1"),
    }
    for step in steps.split():
        actions[step]()
    verdict = world.call("POST", "test/verdict", {"outcome": "passed", "clockAdvice": "Share it."})
    assert [each["name"] for each in verdict["findings"]] == ["clocks-differ"] * fails
    assert not fails or "Share it." in verdict["failure"] and verdict["report"].startswith("the clocks differ")


def test_pytest_names_the_option_that_shares_the_clock(pytester):
    pytester.makepyfile("""
        from datetime import datetime, timedelta, timezone
        import pytest
        from scheduler0.types import JobRequestBody

        def remind(world, days, now=None):
            start = ((now or datetime.now(timezone.utc)) + timedelta(days=days)).isoformat()
            world.client().create_job(
                JobRequestBody(project_id=123, executor_id=456, timezone="UTC", created_by="me", start_date=start))
            assert world.advance(days=14).fired == 0

        def test_on_the_real_clock(scheduler0_mock):
            remind(scheduler0_mock, 1)

        def test_with_the_worlds_time_as_an_argument(scheduler0_mock):
            remind(scheduler0_mock, 30, now=scheduler0_mock.now)

        @pytest.mark.scheduler0_mock(sync_time=True)
        def test_on_the_worlds_clock(scheduler0_mock):
            remind(scheduler0_mock, 5000)
    """)
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=2, failed=1)
    result.stdout.fnmatch_lines(["*_ test_on_the_real_clock _*", "clocks-differ: the test pass*", "*sync_time=True*"])
