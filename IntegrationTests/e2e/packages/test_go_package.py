"""The Go package, as a module outside the checkout uses it."""

import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import assert_stops, run, samples, servers, succeed, sweep

pytestmark = pytest.mark.extra
TESTS = """package app

import (
    "testing"

    "scheduler0mock"
)

func TestFails(t *testing.T) {
    world := scheduler0mock.New(t)
    world.API("GET", "/projects", nil, nil)
    t.Error("on purpose")
}

func TestSettings(t *testing.T) {
    for _, options := range []scheduler0mock.Options{{}, {APILevel: "1.2", Profile: "documented"}} {
        world := scheduler0mock.New(t, options)
        var settings struct{ APILevel, Profile string }
        world.Call("GET", "settings", nil, &settings)
        t.Log(settings, world.Now().Year(), world.URL)
    }
}

func TestPanics(t *testing.T) {
    _ = scheduler0mock.New(t).Jobs()[0]
}
"""
# One subtest ignores a failed request. The build tag keeps both from a plain `go test`.
SWEPT = """//go:build integration

package app

import (
    "net/http"
    "strings"
    "testing"

    "scheduler0mock"
)

func TestProjects(t *testing.T) {
    t.Run("own calls", func(t *testing.T) {
        t.Parallel()
        scheduler0mock.New(t).API("GET", "/projects", nil, nil)
    })
    t.Run("it's (a/b)", func(t *testing.T) {
        t.Parallel()
        world := scheduler0mock.New(t)
        job := `[{"projectId":123,"executorId":456,"createdBy":"me","timezone":"UTC",
            "spec":"0 0 9 * * *","startDate":"2026-01-01T09:00:00Z"}]`
        request, _ := http.NewRequest("POST", world.URL+"/api/v1/jobs", strings.NewReader(job))
        request.Header = http.Header{"X-Api-Key": {"api-key"}, "X-Secret-Key": {"api-secret"}, "X-Account-Id": {"123"}}
        http.DefaultClient.Do(request)
        if len(world.Jobs()) != 1 {
            t.Error("no job")
        }
    })
}
"""


@pytest.fixture
def module(tmp_path):
    """Set up with the manual's commands."""
    (tmp_path / "app_test.go").write_text(TESTS)
    succeed(tmp_path, "go", "mod", "init", "example.com/app")
    (install,) = [sample for sample in samples("sh") if "go mod" in sample]
    succeed(tmp_path, "sh", "-ec", install.replace("../scheduler0-mock", str(ROOT)))
    return tmp_path


@pytest.fixture
def example(tmp_path):
    shutil.copytree(ROOT / "Examples/go-reports", tmp_path, dirs_exist_ok=True)
    succeed(tmp_path, "go", "mod", "edit", f"-replace=scheduler0mock={ROOT}/go")
    return tmp_path


def test_the_packages_own_tests_pass(program):
    output = succeed(ROOT / "go", "go", "test", "-count=1", "-v", SCHEDULER0_MOCK_BINARY=str(program))
    assert "--- PASS: TestStrictMode" in output


def test_a_failed_test_prints_its_world_and_saves_a_recording(module):
    code, output = run(module, "go", "test", SCHEDULER0_MOCK_SAVE="it's saved")
    assert code == 1
    heading = r"app_test\.go:\d+: scheduler0-mock: http\S+/worlds/TestFails-1\n"
    assert re.search(heading + " +clock: frozen", output), output
    assert "200 GET /projects" in output
    assert "/worlds/TestPanics-1" in output
    replay = re.search(r"recording: (.*) --serve", output)[1]
    succeed(module, "sh", "-c", replay)
    (server,) = servers(output)
    assert_stops(server)


def test_exec_provides_the_server_and_the_defaults(module):
    options = ["--api-level", "1.0", "--profile", "server", "--now", "2031-01-01"]
    command = ["go", "test", "-v", "-count=2", "-run=Settings"]
    output = succeed(module, "scheduler0-mock", "exec", *options, "--", *command, SCHEDULER0_MOCK_BINARY="/missing")
    assert (output.count("{1.0 server} 2031"), output.count("{1.2 documented} 2031")) == (2, 2), output
    output = succeed(module, "scheduler0-mock", "exec", "--", *command)
    assert (output.count("{1.2 realistic} 2026"), output.count("{1.2 documented} 2026")) == (2, 2), output
    output = succeed(module, "scheduler0-mock", "exec", "--tls", "--", *command)
    assert "{1.2 documented} 2026 https://" in output


@pytest.mark.parametrize(("program", "message"), [("/missing", "Install it with"), ("false", "failed to start")])
def test_a_server_that_cannot_start_is_reported(module, program, message):
    code, output = run(module, "go", "test", SCHEDULER0_MOCK_BINARY=program)
    assert (code, output.count(message)) == (1, 3), output


def test_the_manuals_sample_passes(module):
    whole_file, shared_world = samples("go")
    (module / "app_test.go").write_text(whole_file)
    (module / "shared_test.go").write_text('package app\nimport ("os"; "testing"; "scheduler0mock")\n' + shared_world)
    assert "PASS: TestDailyReport" in succeed(module, "go", "test", "-v")


def test_the_sweep_finds_the_bugs_of_the_example(example):
    succeed(example, "go", "test", "-c")  # `go test` would link it again for each variant.
    code, output, findings = sweep(example, "--", "./reports.test")
    assert (code, sorted(findings)) == (1, ["task-fails:createJobs", "webhook-twice"]), output
    assert "TestDailyReport" in re.search(r"Test: .*", output)[0]
    for reproduction in findings.values():
        assert run(example, "sh", "-c", reproduction)[0] == 1


def test_the_fixed_example_has_no_findings(example):
    succeed(example, "patch", "-p1", "-i", "fix.patch")
    succeed(example, "go", "test", "-c")
    code, output, findings = sweep(example, "--", "./reports.test")
    assert (code, findings) == (0, {}), output


def test_a_reproduction_runs_one_test_with_the_commands_flags(module):
    (module / "app_test.go").write_text(SWEPT)
    _, output, findings = sweep(module, "--budget=2", "--", "go", "test", "-v", "-tags=integration", "./...")
    assert re.findall(r"(?:Test|Also in): +(.*)", output) == ["TestProjects/it's_(a/b)"], output
    code, output = run(module, "sh", "-c", findings["transient-503:createJobs"])
    assert (code, re.findall(r"=== RUN +TestProjects/(.*)", output)) == (1, ["it's_(a/b)"]), output


def test_a_library_with_a_copy_does_not_burden_its_users(tmp_path):
    library, user = tmp_path / "sdk", tmp_path / "user"
    for folder in library, user:
        folder.mkdir()
        succeed(folder, "go", "mod", "init", f"example.com/{folder.name}")
    (copy,) = [sample for sample in samples("sh") if "internal/" in sample]
    succeed(library, "sh", "-ec", copy.replace("../scheduler0-mock", str(ROOT)))
    (library / "app.go").write_text("package app\n")
    (library / "app_test.go").write_text(TESTS.replace('"scheduler0mock"', '"example.com/sdk/internal/scheduler0mock"'))
    assert "PASS: TestSettings" in succeed(library, "go", "test", "-v", "-run=Settings", "./...")
    (user / "user.go").write_text('package user\nimport _ "example.com/sdk"\n')
    succeed(user, "go", "mod", "edit", "-require=example.com/sdk@v0.0.0", "-replace=example.com/sdk=../sdk")
    succeed(user, "go", "mod", "tidy")
    succeed(user, "go", "build")
    assert "scheduler0mock" not in (user / "go.mod").read_text()


def test_a_forgotten_path_fails_the_test(module):
    sample = samples("go")[0].replace('"/hooks/report"', '""').replace("reports != 7", "reports != 0")
    (module / "app_test.go").write_text(sample)
    code, output = run(module, "go", "test", SCHEDULER0_MOCK_STRICT="")
    assert code == 1 and "missing-handler: executor 456's webhooks went to a sink" in output, output
