// A user's tests, written for the Go package 0.9.3. Never edit this file.
package release

import (
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeek(t *testing.T) {
	t.Setenv("SCHEDULER0_MOCK_STRICT", "1")
	t.Setenv("SCHEDULER0_MOCK_FAIL_ON_HAZARDS", "1")
	world := scheduler0mock.New(t)
	world.Fault("status", scheduler0mock.Fault{Status: 503})
	if runs := world.Advance(7 * 24 * time.Hour).Succeeded; runs != 0 {
		t.Fatal(runs)
	}
}
