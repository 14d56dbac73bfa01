// A user's tests, written for the Go package 0.5.0. Never edit this file.
package release

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"scheduler0mock"
)

func seeded(t *testing.T, seed string) *scheduler0mock.World {
	path := filepath.Join(t.TempDir(), "seed.yaml")
	if err := os.WriteFile(path, []byte(seed), 0o600); err != nil {
		t.Fatal(err)
	}
	return scheduler0mock.New(t, scheduler0mock.Options{Strict: true, Seed: path})
}

func TestAWeek(t *testing.T) {
	world := seeded(t, `flaskJobs: [{id: tea, func: null, trigger: cron, hour: "12", next_run_time: "2026-01-02T12:00:00Z"}]`)
	if week := world.Advance(7 * 24 * time.Hour); week.Succeeded != 6 || len(world.FunctionCalls(":tea")) != 6 {
		t.Fatal(week)
	}
}

func TestAForgottenPathIsOnlyAWarning(t *testing.T) {
	world := seeded(t, "extends: quickstart\njobs: [{spec: 0 0 9 * * *, startDate: 2026-01-01T09:00, projectId: 123, executorId: 456}]")
	world.DeliverTo(http.NotFoundHandler(), "")
	if day := world.Advance(24 * time.Hour); day.Fired != 1 {
		t.Fatal(day)
	}
}
