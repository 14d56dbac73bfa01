// A user's tests, written for the Go package 0.9.0. Never edit this file.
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
	seed := "extends: quickstart\nsettings: {profile: server}\n" +
		"jobs: [{spec: '0 0 9,21 * * *', startDate: 2026-01-01T09:00, executorId: 456}]"
	if err := os.WriteFile(path, []byte(seed), 0o600); err != nil {
		t.Fatal(err)
	}
	world := scheduler0mock.New(t, scheduler0mock.Options{Seed: path})
	if runs := world.Advance(7 * 24 * time.Hour).Succeeded; runs != 14 {
		t.Fatal(runs)
	}
}
