// A user's tests, written for the Go package 0.10.0. Never edit this file.
package release

import (
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeek(t *testing.T) {
	t.Setenv("SCHEDULER0_MOCK_FAIL_ON_UNUSED", "1")
	world := scheduler0mock.New(t, scheduler0mock.Options{AcceptDifferences: []string{"unused"}})
	world.Fault("status", scheduler0mock.Fault{Status: 503})
	if runs := world.Advance(7 * 24 * time.Hour).Succeeded; runs != 0 {
		t.Fatal(runs)
	}
}
