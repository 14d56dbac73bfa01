package scheduler0mock

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

type outcome string

const (
	passed     outcome = "passed"
	failed     outcome = "failed"
	skipped    outcome = "skipped"
	unfinished outcome = "unfinished"
)

// verdict is the response to POST test/verdict.
type verdict struct {
	Failed, Keep            bool
	Failure, Report, SaveTo string
	Warnings                []string
	Notices                 []notice
	Now                     time.Time
}

type notice struct {
	Text      string
	Important bool
}

func outcomeOf(t testing.TB) outcome {
	switch {
	// A test that panics is marked as failed only after its cleanup.
	case t.Failed() || isPanicking():
		return failed
	case t.Skipped():
		return skipped
	default:
		return passed
	}
}

// end judges the test and deletes its world.
func (w *World) end(result outcome) {
	w.t.Helper()
	defer w.handlers.close()
	verdict, err := w.judge(w.t, result, false)
	w.endedAt.Store(&verdict.Now)
	if err == nil {
		err = w.control("DELETE", fmt.Sprintf("test?failed=%t&keep=%t", verdict.Failed, verdict.Keep), nil, nil)
	}
	if err != nil {
		w.t.Errorf("scheduler0mock: %v", err)
	}
}

// judge asks for the server's verdict and reports it to t.
func (w *World) judge(t reporter, result outcome, continues bool) (verdict verdict, err error) {
	t.Helper()
	if result == passed {
		w.handlers.awaitResponded()
	}
	handlerErrors := w.handlers.errors()
	err = w.control("POST", "test/verdict", object{
		"outcome": result, "continues": continues, "handlerErrors": handlerErrors,
		"clockAdvice": "Let the application read world.Now in place of time.Now.",
	}, &verdict)
	if err != nil {
		return verdict, err
	}
	for _, warning := range verdict.Warnings {
		warnIn(t, filepath.Base(w.URL)+": "+warning)
	}
	for _, notice := range verdict.Notices {
		if !notice.Important {
			t.Logf("scheduler0-mock: warning: %s", notice.Text)
		} else if _, isKnown := warned.LoadOrStore(notice.Text, true); !isKnown {
			warnIn(t, filepath.Base(w.URL)+": "+notice.Text)
		}
	}
	if verdict.Failure != "" {
		t.Errorf("scheduler0mock: %s", verdict.Failure)
	}
	if verdict.Report != "" {
		t.Logf("scheduler0-mock: %s\n%s%s", w.URL, verdict.Report, w.saveRecording(verdict.SaveTo))
		return verdict, nil
	}
	for _, each := range handlerErrors {
		headline, _, _ := strings.Cut(each.Text, "\n")
		t.Logf("scheduler0mock: %q (count: %d)", headline, each.Count)
	}
	return verdict, nil
}

// warnIn uses the test's log where that is shown. `go test -json` lists any other output under the test that wrote last.
func warnIn(t reporter, warning string) {
	t.Helper()
	if _, isTest := t.(*testing.T); !isTest || !isVerbose() {
		warn(warning)
	} else if _, isKnown := warned.LoadOrStore(warning, true); !isKnown {
		t.Logf("scheduler0-mock: warning: %s", warning)
	}
}

// A test may replace flag.CommandLine, after which testing.Verbose panics.
var testFlags = flag.CommandLine

func isVerbose() bool {
	verbose := testFlags.Lookup("test.v")
	return verbose != nil && verbose.Value.String() != "false"
}

// reportBeforeTimeout prints the report just before -timeout ends the process, which then runs no cleanup.
func (w *World) reportBeforeTimeout(t testing.TB) {
	test, isTest := t.(*testing.T)
	if !isTest || isInBubble() { // A bubble's timers do not follow real time.
		return
	}
	deadline, hasDeadline := test.Deadline()
	if !hasDeadline {
		return
	}
	const longestLead = 2 * time.Second
	left := time.Until(deadline)
	lead := left / 2
	if lead > longestLead {
		lead = longestLead
	}
	timer := time.AfterFunc(left-lead, func() {
		output := &console{}
		output.Logf("scheduler0mock: %s is still running shortly before -timeout", t.Name())
		if _, err := w.judge(output, unfinished, true); err != nil {
			output.Logf("scheduler0mock: %v", err)
		}
	})
	t.Cleanup(func() { timer.Stop() })
}

// saveRecording returns a line for the report.
func (w *World) saveRecording(folder string) string {
	if folder == "" {
		return ""
	}
	var recording json.RawMessage
	file, err := filepath.Abs(filepath.Join(folder, filepath.Base(w.URL)+".json"))
	if err == nil {
		err = w.control("GET", "recording", nil, &recording)
	}
	if err == nil {
		err = os.MkdirAll(folder, 0o777)
	}
	if err == nil {
		err = os.WriteFile(file, recording, 0o666)
	}
	if err != nil {
		return fmt.Sprintf("\ncannot save the recording: %v", err)
	}
	return fmt.Sprintf("\nrecording: scheduler0-mock replay '%s' --serve", strings.ReplaceAll(file, "'", `'\''`))
}
