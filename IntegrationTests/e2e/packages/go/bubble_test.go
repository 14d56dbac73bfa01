//go:build go1.25

package runners

import (
	"testing"
	"testing/synctest"
	"time"

	"scheduler0mock"
)

func TestFirstWorldInABubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		world := scheduler0mock.New(t)
		time.Sleep(time.Hour)
		if got := world.Advance(time.Hour).To.Hour(); got != 1 {
			t.Fatal(got)
		}
	})
}
