// A user's tests, written for the Go package 0.10.1. Never edit this file.
package release

import (
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeek(t *testing.T) {
	if runs := scheduler0mock.New(t).Advance(7 * 24 * time.Hour).Succeeded; runs != 0 {
		t.Fatal(runs)
	}
}

func TestASkipLeavesNoFaultUnused(t *testing.T) {
	t.Setenv("SCHEDULER0_MOCK_FAIL_ON_UNUSED", "1")
	t.Run("skipped", func(t *testing.T) {
		scheduler0mock.New(t).Fault("status", scheduler0mock.Fault{Status: 503})
		t.Skip("not on this platform")
	})
}
