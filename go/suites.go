package scheduler0mock

import (
	"fmt"
	"os"
	"testing"
)

// Shared is a world for all tests of a package.
//
//	var shared *scheduler0mock.Shared
//
//	func TestMain(m *testing.M) {
//		shared = scheduler0mock.NewShared()
//		os.Exit(shared.Close(m.Run()))
//	}
type Shared struct {
	*World
	output *console
}

// NewShared creates a world in TestMain. There is no test to fail, so an error panics; tests use For.
func NewShared(options ...Options) *Shared {
	preventCaching() // `go test` does not log what is read before m.Run.
	output := &console{}
	w, err := begin(output, identity{Name: qualified("TestMain")}, options)
	if err != nil {
		output.Fatalf("scheduler0mock: %v", err)
	}
	return &Shared{w, output}
}

// Close takes the exit code of the tests, prints the report if it is not 0, and deletes the world.
// It returns the code to exit with, which is 1 if the tests passed but a finding fails them.
func (s *Shared) Close(code int) int {
	if code != 0 {
		s.end(failed)
		return code
	}
	s.end(passed)
	if s.output.hasFailed {
		return 1
	}
	return 0
}

// For returns the same world for one test of those that share it. Errors and findings then fail that test,
// and it logs the report.
func (w *World) For(t testing.TB) *World {
	t.Helper()
	own := *w
	own.t, own.isOfSuite = t, false
	own.reportBeforeTimeout(t)
	t.Cleanup(func() {
		t.Helper()
		if own.endedAt.Load() != nil {
			return
		}
		if _, err := own.judge(t, outcomeOf(t), true); err != nil {
			t.Errorf("scheduler0mock: %v", err)
		}
	})
	return &own
}

// console is the reporter outside a test.
type console struct{ hasFailed bool }

func (*console) Helper() {}

func (*console) Logf(format string, arguments ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", arguments...)
}

func (c *console) Errorf(format string, arguments ...any) {
	c.hasFailed = true
	c.Logf(format, arguments...)
}

func (*console) Fatalf(format string, arguments ...any) { panic(fmt.Sprintf(format, arguments...)) }
