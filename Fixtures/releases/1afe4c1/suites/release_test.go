// A user's tests, written for the Go package 0.6.0. Never edit this file.
package release

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"scheduler0mock"
)

func runsOfAWeek(t *testing.T, profile string) int {
	path := filepath.Join(t.TempDir(), "seed.yaml")
	seed := "extends: quickstart\nsettings: {profile: " + profile + "}\n" +
		"jobs: [{spec: 0 0 9 * * *, startDate: 2026-01-01T09:00, endDate: 2026-01-02T23:00, executorId: 456}]"
	if err := os.WriteFile(path, []byte(seed), 0o600); err != nil {
		t.Fatal(err)
	}
	world := scheduler0mock.New(t, scheduler0mock.Options{Seed: path})
	return int(world.Advance(7 * 24 * time.Hour).Succeeded)
}

func TestAWeek(t *testing.T) {
	if runs := runsOfAWeek(t, "documented"); runs != 2 {
		t.Fatal(runs)
	}
}

func TestTheRealServerRunsOnceMoreAfterTheEnd(t *testing.T) {
	if runs := runsOfAWeek(t, "server"); runs != 3 {
		t.Fatal(runs)
	}
}
