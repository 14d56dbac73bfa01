// Package scheduler0mock gives each test its own world on a scheduler0-mock server.
//
//	world := scheduler0mock.New(t)
//	app.Schedule(world.URL, world.APIKey, world.APISecret, world.AccountID)
//	fired := world.Advance(7 * 24 * time.Hour).Fired
//
// An error response fails the test at once, with the server's hint.
package scheduler0mock

import (
	"fmt"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// World is an isolated copy of the mock, with its own data, clock and logs.
type World struct {
	// URL is the base URL for an SDK, without /api/v1.
	URL string
	// The seed's first credential; empty if it has none.
	APIKey, APISecret, AccountID string
	// The operator's login.
	Username, Password string

	t reporter
	// isOfSuite says that t is the parent of the tests of a testify suite.
	isOfSuite bool
	*state
}

// state is what the copies that For makes of a world have in common.
type state struct {
	server   server
	test     identity
	options  Options
	handlers handlers
	// endedAt is the world's last time, and nil while the world exists.
	endedAt atomic.Pointer[time.Time]
	// isSwept says that a sweep or a variant needs to hear what happens in the test.
	isSwept            bool
	hasReportedFailure atomic.Bool
	// unanswered has the goroutines of the handlers that have not begun their response.
	unanswered sync.Map
}

// reporter is the part of testing.TB that a world writes to.
type reporter interface {
	Helper()
	Logf(format string, arguments ...any)
	Errorf(format string, arguments ...any)
	Fatalf(format string, arguments ...any)
}

type object = map[string]any

// New creates a world that is deleted when the test ends. If the test fails, it logs what happened in the world.
func New(t testing.TB, options ...Options) *World {
	t.Helper()
	w, err := begin(t, identify(t), options)
	if err != nil {
		t.Fatalf("scheduler0mock: %v", err)
	}
	w.isOfSuite = isInSuiteSetUp()
	w.reportBeforeTimeout(t)
	t.Cleanup(func() {
		t.Helper()
		w.end(outcomeOf(t))
	})
	return w
}

// fail ends the test that made the call.
func (w *World) fail(err error) {
	w.t.Helper()
	if w.isOfSuite && isInSuiteTest() {
		// Fatalf on the parent would stop the suite. testify turns a panic into a failure of the current test.
		w.t.Errorf("scheduler0mock: a call failed in a test of this suite")
		panic(fmt.Errorf("scheduler0mock: %w", err))
	}
	w.t.Fatalf("scheduler0mock: %v", err)
}

var warned sync.Map

// warn prints each warning once. It does not use a test's log, which is hidden when the test passes.
func warn(warnings ...string) {
	for _, warning := range warnings {
		if _, isKnown := warned.LoadOrStore(warning, true); !isKnown {
			fmt.Fprintln(os.Stderr, "scheduler0-mock: warning:", warning)
		}
	}
}
