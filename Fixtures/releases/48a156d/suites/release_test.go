// A user's tests, written for the Go package 0.9.1. Never edit this file.
package release

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeek(t *testing.T) {
	path := filepath.Join(t.TempDir(), "seed.yaml")
	seed := "extends: quickstart\n" +
		"jobs: [{id: 1, spec: '0 0 9 * * *', startDate: 2026-01-01T09:00, executorId: 456}]\n" +
		"manualRuns: [{jobId: 1, runAt: 2026-01-01T00:00, state: 1}]"
	if err := os.WriteFile(path, []byte(seed), 0o600); err != nil {
		t.Fatal(err)
	}
	world := scheduler0mock.New(t, scheduler0mock.Options{Seed: path})
	if runs := world.Advance(7 * 24 * time.Hour).Succeeded; runs != 7 {
		t.Fatal(runs)
	}
}
