"""Every setting holds at an import in conftest.py, in a test, at the first start and after a restart."""

import json
import re

import pytest
from support.checkout import ROOT

from scheduler0_mock import Server
from scheduler0_mock.plugin.options import OPTIONS

DEFAULTS = {"misfireGraceTime": 1, "maxInstances": 1, "coalesce": True}
#: For each setting: its option, the option's text, the value that this gives, and another value.
TABLE = {
    "profile": ("profile", "server", "server", "documented"),
    "quirks": ("quirk", "zero-dates", {"zero-dates": True}, {"zero-dates": False}),
    "apiLevel": ("api_level", "1.0", "1.0", "1.2"),
    "deliveries": ("deliveries", "simulated", "simulated", "live"),
    "executionQuota": ("execution_quota", "40", 40, 10),
    "webhookTimeout": ("webhook_timeout", "none", "none", "PT5S"),
    "leaseTtl": ("lease_ttl", "2h", "PT2H", "PT1H"),
    "flaskPrefix": ("flask_prefix", "/cron", "/cron", "/other"),
    "flaskTimezone": ("flask_timezone", "Asia/Shanghai", "Asia/Shanghai", "Europe/Berlin"),
    "flaskAuth": ("flask_auth", "ada:oolong", "ada:oolong", "bob:oolong"),
    "flaskJobDefaults": ("flask_job_defaults", "max_instances=3", {**DEFAULTS, "maxInstances": 3}, DEFAULTS),
    "flaskJobStores": ("flask_job_stores", "a,b", ["a", "b"], ["a"]),
    "flaskExecutors": ("flask_executors", "slow,mail", ["slow", "mail"], ["slow"]),
}
TEXTS = {option: text for option, text, _, _ in TABLE.values()}
CHOSEN = {name: row[2] for name, row in TABLE.items()}
OTHER = {name: row[3] for name, row in TABLE.items()}
AT_IMPORT = """
import os, requests
URL = os.environ["SCHEDULER0_BASE_URL"]
SETTINGS = requests.get(URL + "/__admin/settings").json()
STATUS = requests.get(URL + "/cron/jobs").status_code
"""


@pytest.fixture
def start(tmp_path):
    """Starts a server on one database, and returns its settings and the options that it calls ineffective."""

    def run(changes=None, seed=None, **options):
        if seed:
            options["seed_file"] = tmp_path / "seed.json"
            options["seed_file"].write_text(json.dumps(seed))
        with Server(database=tmp_path / "dev.db", **{"api_level": None, **options}) as server:
            settings = server.world().call("PUT" if changes else "GET", "settings", changes)
        assert "oolong" not in server.log
        ignored = re.findall(r"--(\S+)(?: \S+)? has no effect: ", server.log)
        return settings, {option.replace("-", "_") for option in ignored}

    return run


def test_the_table_has_every_setting():
    control = json.loads((ROOT / "Sources/MockCore/Control/control.json").read_text())
    settings = control["components"]["schemas"]["Settings"]["properties"]
    assert {*TABLE, "apiLevelIsAssumed", "forTests"} == settings.keys()


@pytest.mark.parametrize("source", ["ini file", "option", "variable"])
def test_from_the_first_import(pytester, monkeypatch, source):
    rest = {name: CHOSEN[name] for name, (option, *_) in TABLE.items() if option not in OPTIONS}
    texts = {option: text for option, text in TEXTS.items() if option in OPTIONS}
    texts["profile_file"] = str(pytester.makefile(".json", profile=json.dumps(rest)))
    lines, arguments = ["[pytest]", "scheduler0_mock_environment = true"], []
    for option, text in texts.items():
        if source == "ini file":
            lines.append(f"scheduler0_mock_{option} = {text}")
        elif source == "option":
            arguments.append(f"--scheduler0-mock-{option.replace('_', '-')}={text}")
        else:
            monkeypatch.setenv(f"SCHEDULER0_MOCK_{option.upper()}", text)
    pytester.makeini("\n".join(lines))
    pytester.makeconftest(AT_IMPORT)
    pytester.makepyfile(f"""
        from conftest import SETTINGS, STATUS
        def test_it(scheduler0_mock):
            assert SETTINGS == scheduler0_mock.settings() == { {**CHOSEN, "forTests": True} }
            assert STATUS == 401
    """)
    result = pytester.runpytest_subprocess(*arguments)
    result.assert_outcomes(passed=1)
    assert "too late" not in result.stdout.str()


def test_a_profile_file_that_conftest_writes_after_a_request_gets_a_warning(pytester):
    pytester.makeini("[pytest]\nscheduler0_mock_environment = true\nscheduler0_mock_profile_file = late.json")
    pytester.makeconftest(AT_IMPORT + """with open("late.json", "w") as file: file.write('{"profile": "server"}')""")
    pytester.makepyfile("def test_it(scheduler0_mock): assert scheduler0_mock.settings()['profile'] == 'server'")
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=1)
    assert "profile came too late" in result.stdout.str()


@pytest.mark.parametrize("first", [{}, TEXTS], ids=["seed first", "options first"])
def test_an_option_beats_the_seed_at_every_start(start, first):
    # --lease-ttl is only the default of its setting.
    with_options = ({**CHOSEN, "leaseTtl": OTHER["leaseTtl"]}, {"lease_ttl"})
    assert start(seed={"settings": OTHER}, **first) == (with_options if first else (OTHER, set()))
    assert start(**TEXTS) == with_options
    assert start() == (OTHER, set())


def test_a_change_outlives_a_restart_and_its_option_gets_a_warning(start):
    start(seed={"settings": OTHER}, changes=OTHER)
    settings, ignored = start(**TEXTS)
    assert settings == {**OTHER, "executionQuota": 40, "webhookTimeout": "none"}
    assert ignored == TEXTS.keys() - {"execution_quota", "webhook_timeout"}


def test_an_option_that_agrees_with_a_change_gets_no_warning(start):
    start(changes=CHOSEN, now="2030-01-01")
    assert start(**TEXTS, now="2030-01-01") == (CHOSEN, set())


def test_an_ignored_clock_or_seed_gets_a_warning(start):
    assert start(seed={"clock": {"mode": "frozen", "now": "2030-01-01"}}, now="2031-01-01")[1] == {"now"}
    assert start(clock="real", empty=True)[1] == {"clock", "empty"}
    assert start(clock="frozen")[1] == set()


@pytest.mark.parametrize(
    ("ini", "arguments", "source"),
    [
        ("", ["--scheduler0-mock-flask-timezone=Mars"], "--scheduler0-mock-flask-timezone"),
        ("scheduler0_mock_environment = true\nscheduler0_mock_flask_timezone = Mars", [], "timezone in the ini file"),
    ],
)
def test_an_invalid_value_names_its_source(pytester, ini, arguments, source):
    pytester.makeini(f"[pytest]\n{ini}")
    pytester.makepyfile("def test_it(scheduler0_mock): pass")
    result = pytester.runpytest_subprocess(*arguments)
    assert result.ret != 0 and f'{source}: flaskTimezone "Mars"' in result.stdout.str() + result.stderr.str()
