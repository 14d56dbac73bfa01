"""The order of precedence of a world's settings, as docs/reference/settings.md states it."""

import json
import sys
from datetime import date, timedelta

import pytest
import requests

from scheduler0_mock import Server

QUIRK = "unknown-executor-is-zero"
SEED = {
    "accounts": [{"id": 7, "name": "Seven"}],
    "credentials": [
        {"id": 9, "accountId": 7, "apiKey": "first", "apiSecret": "s", "scopes": ["read"]},
        {"id": 2, "accountId": 7, "apiKey": "second", "apiSecret": "t", "scopes": ["read"]},
    ],
}


def write(path, value, encoding="utf-8"):
    path.write_text(json.dumps(value), encoding=encoding)
    return path


def test_options_beat_the_profile_file_which_beats_the_seed(tmp_path):
    named = {"profile": "server", "apiLevel": "1.2", "deliveries": "simulated", "quirks": {"zero-dates": True}}
    seed = write(tmp_path / "seed.json", {**SEED, "settings": named})
    profile = write(tmp_path / "p.json", {"profile": "server", "apiLevel": "1.0", "quirks": {QUIRK: False}})
    with Server(seed_file=seed, profile_file=profile, profile="documented", quirk=[QUIRK]) as server:
        world = server.world("a")
        world.client()
        assert world.settings() == {
            "profile": "documented", "apiLevel": "1.0", "deliveries": "simulated",
            "quirks": {"zero-dates": True, QUIRK: True},
        }
        world.settings(deliveries="live")
        world.freeze("2030-01-01")  # Loads the seed again.
        assert world.settings()["deliveries"] == "live"
        world.load({**SEED, "settings": {"profile": "server"}})
        assert (world.settings()["profile"], world.settings()["deliveries"]) == ("server", "live")


def test_a_saved_state_has_the_settings_of_the_command_line(scheduler0_mock):
    with Server(profile="server", deliveries="simulated", no_quirk=QUIRK, api_level="1.0") as server:
        state, settings = server.world().state(), server.world().settings()
    scheduler0_mock.settings(quirks={"zero-dates": False})
    scheduler0_mock.load(state)
    assert scheduler0_mock.settings() == {**settings, "forTests": True}


@pytest.mark.scheduler0_mock(
    seed={**SEED, "settings": {"profile": "documented"}}, profile="server", api_level="1.2", deliveries="simulated")
def test_a_markers_seed_keeps_its_settings_and_gives_the_login(scheduler0_mock):
    for _ in range(2):
        settings = scheduler0_mock.settings()
        assert settings.pop("forTests")
        assert settings == {"profile": "server", "apiLevel": "1.2", "deliveries": "simulated", "quirks": {}}
        assert scheduler0_mock.environment["SCHEDULER0_API_KEY"] == "first"
        assert scheduler0_mock.client().list_credentials()["data"]["total"] == 2
        scheduler0_mock.reset()
    with pytest.raises(requests.HTTPError):
        scheduler0_mock.client(api_key="api-key").list_jobs()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_the_server_reads_seed_files(scheduler0_mock, tmp_path, encoding):
    scheduler0_mock.load(write(tmp_path / "seed.json", SEED, encoding))
    assert scheduler0_mock.environment["SCHEDULER0_ACCOUNT_ID"] == "7"


def test_the_server_reads_dates_and_durations():
    with Server(now=date(2030, 1, 1), lease_ttl=timedelta(hours=1)) as server:
        world = server.world()
        assert world.advance("7d").to.day == 8
        assert world.advance(by="1h30m").to.minute == 30
        assert world.advance("2030-02-01 09:00").to.hour == 9


def test_pytest_under_exec_has_its_settings(cli, tmp_path):
    write(tmp_path / "seed.json", SEED)
    (tmp_path / "pytest.ini").write_text("[pytest]\nscheduler0_mock_profile = documented\n")
    (tmp_path / "test_it.py").write_text("""
import os, pytest

def test_inherited(scheduler0_mock):
    assert scheduler0_mock.url.startswith(os.environ["SCHEDULER0_BASE_URL"])
    scheduler0_mock.client().list_jobs()
    assert (scheduler0_mock.settings()["profile"], scheduler0_mock.settings()["apiLevel"]) == ("server", "1.0")
    assert scheduler0_mock.now.year == 2030
    assert scheduler0_mock.environment["SCHEDULER0_API_KEY"] == os.environ["SCHEDULER0_API_KEY"] == "first"

@pytest.mark.scheduler0_mock(profile="documented", now="2031-01-01")
def test_marked(scheduler0_mock):
    assert (scheduler0_mock.settings()["profile"], scheduler0_mock.now.year) == ("documented", 2031)
""")
    flags = ["--profile=server", "--api-level=1.0", "--now=2030-01-01", "--seed-file=seed.json"]
    done = cli("exec", *flags, "--", sys.executable, "-m", "pytest")
    assert done.returncode == 0 and "2 passed" in done.stdout, done.stdout


def test_a_variable_that_exec_has_read_beats_the_ini_file(cli, tmp_path, monkeypatch):
    (tmp_path / "pytest.ini").write_text("[pytest]\nscheduler0_mock_execution_quota = 35")
    (tmp_path / "test_it.py").write_text("def test_it(scheduler0_mock): print(scheduler0_mock.settings())")
    monkeypatch.setenv("SCHEDULER0_MOCK_EXECUTION_QUOTA", "30")
    assert "'executionQuota': 30" in cli("exec", "--", sys.executable, "-m", "pytest", "-s").stdout


@pytest.mark.parametrize("headers", [{}, {"Authorization": "Bearer wrong"}])
def test_a_refused_admin_token_names_the_variable(headers):
    with Server(admin_token="right") as server:
        assert "SCHEDULER0_MOCK_TOKEN" in requests.get(f"{server.url}/__admin/jobs", headers=headers).json()["hint"]


def test_a_quirk_found_absent_is_not_a_difference(pytester, program):
    write(pytester.path / "p.json", {"profile": "server", "apiLevel": "1.0", "quirks": {QUIRK: False}})
    pytester.makepyfile("""
import pytest, requests

def test_absent(scheduler0_mock):
    with pytest.raises(requests.HTTPError):
        scheduler0_mock.client().get_executor("99")
    assert (scheduler0_mock.settings()["profile"], scheduler0_mock.settings()["apiLevel"]) == ("server", "1.0")
""")
    assert pytester.runpytest_subprocess("--scheduler0-mock-strict", "--scheduler0-mock-profile-file=p.json").ret == 0
    command = ["exec", "--profile-file=p.json", "--fail-on-differences", "--", sys.executable, "-m", "pytest"]
    assert pytester.run(program, *command).ret == 0


@pytest.mark.parametrize("settings, words", [({"profil": "server"}, "profile?"), ({"quirks": {"x": True}}, '"x"')])
def test_a_wrong_profile_file_is_rejected(cli, pytester, tmp_path, settings, words):
    done = cli("exec", "--profile-file", write(tmp_path / "p.json", settings), "--", "true")
    assert done.returncode == 2 and "p.json" in done.stderr and words in done.stderr
    pytester.makepyfile("def test_any(scheduler0_mock): pass")
    result = pytester.runpytest_subprocess(f"--scheduler0-mock-profile-file={tmp_path / 'p.json'}")
    result.assert_outcomes(errors=1)
    assert any("p.json: " in line and words in line for line in result.outlines)
