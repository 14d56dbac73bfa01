"""`go test` reuses a result only if nothing that shapes its worlds has changed."""

import os
import re

import pytest
from support.checkout import ROOT
from support.client_packages import run, succeed, write_go_module

from scheduler0_mock import Server

pytestmark = pytest.mark.extra
GO_TEST = ["go", "test", "-vet=off", "."]
# The job has no startDate on purpose. That is only a warning, unless an option makes it a failure.
START = """
package cases
import ("os"; "testing"; "scheduler0mock")
var options = scheduler0mock.Options{Seed: os.Getenv("SEED")}
func differ(world *scheduler0mock.World) {
	world.API("POST", "/jobs", []map[string]any{{
		"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC", "spec": "0 0 9 * * *",
	}}, nil)
}
"""
OWN_WORLD = "func TestDiffers(t *testing.T) { differ(scheduler0mock.New(t, options)) }"
SHARED_WORLD = """
var shared *scheduler0mock.Shared
func TestMain(m *testing.M) { shared = scheduler0mock.NewShared(options); os.Exit(shared.Close(m.Run())) }
func TestDiffers(t *testing.T) { differ(shared.World) }
"""


def module(tmp_path, tests):
    folder = tmp_path / "module"
    folder.mkdir()
    write_go_module(folder, "1.19")
    (folder / "cases_test.go").write_text(START + tests)
    return folder


@pytest.mark.parametrize("tests", [OWN_WORLD, SHARED_WORLD], ids=["own", "shared"])
def test_a_passed_test_runs_again_with_a_new_variable_and_under_exec(tmp_path, tests):
    folder = module(tmp_path, tests)
    succeed(folder, *GO_TEST)
    assert ("(cached)" in succeed(folder, *GO_TEST)) == (tests == OWN_WORLD)
    assert "strict mode is on" in run(folder, *GO_TEST, SCHEDULER0_MOCK_STRICT="1")[1]
    for _ in range(2):
        code, output = run(folder, "scheduler0-mock", "exec", "--fail-on-differences", "--", *GO_TEST)
        assert (code, "first-run-at-once" in output) == (1, True), output


def test_the_cache_hears_of_every_variable_that_the_server_obeys(tmp_path):
    source = (ROOT / "Sources/MockServer/TestPackages/TestEnvironment.swift").read_text()
    obeyed = set(re.findall(r'case \w+ = "([A-Z_]+)"', source))
    succeed(module(tmp_path, OWN_WORLD), *GO_TEST, "-args", f"-test.testlogfile={tmp_path}/log")
    assert set(re.findall(r"getenv SCHEDULER0_MOCK_(\w+)", (tmp_path / "log").read_text())) == obeyed


def test_a_result_from_an_external_server_is_not_reused(tmp_path):
    folder = module(tmp_path, OWN_WORLD)
    with Server() as server:
        for _ in range(2):
            assert "(cached)" not in succeed(folder, *GO_TEST, SCHEDULER0_MOCK_URL=server.url)


@pytest.mark.parametrize("variable", ["SEED", "SCHEDULER0_MOCK_PROFILE_FILE"])
@pytest.mark.parametrize("path", ["input.json", "../module-input.json"], ids=["inside", "outside"])
def test_a_changed_file_is_read_again(tmp_path, variable, path):
    folder = module(tmp_path, OWN_WORLD)
    (folder / path).write_text('{"extends": "quickstart"}' if variable == "SEED" else "{}")
    os.utime(folder / path, (0, 0))  # Go caches no test that has read a new file.
    succeed(folder, *GO_TEST, **{variable: path})
    (folder / path).write_text("{")
    code, output = run(folder, *GO_TEST, **{variable: path})
    assert (code, path in output) == (1, True), output
