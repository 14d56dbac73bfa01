// Package scheduler0mock gives each test its own world on a scheduler0-mock server.
//
//	world := scheduler0mock.New(t)
//	app.Schedule(world.URL, world.APIKey, world.APISecret, world.AccountID)
//	fired := world.Advance(7 * 24 * time.Hour).Fired
//
// An error response fails the test at once, with the server's hint.
package scheduler0mock

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"
	"time"
)

// Options configure a world. What they leave out comes from `exec`, or else has its default.
type Options struct {
	// Seed is the path of a JSON or YAML seed file.
	Seed string
	// Now is where the clock is frozen; by default 2026-01-01T00:00:00Z.
	Now time.Time
	// Profile is "documented" (the default) or "server".
	Profile string
	// APILevel is "1.0" or "1.2" (the default).
	APILevel string
	// Strict fails a test that violates the OpenAPI document or meets a difference from the real server.
	Strict bool
	// AcceptDifferences names the differences that Strict allows.
	AcceptDifferences []string
}

// World is an isolated copy of the mock, with its own data, clock and logs.
type World struct {
	// URL is the base URL for an SDK, without /api/v1.
	URL string
	// The seed's first credential; empty if it has none.
	APIKey, APISecret, AccountID string
	// The operator's login.
	Username, Password string

	t testing.TB
}

type object = map[string]any

// New creates a world that is deleted when the test ends. If the test fails, it logs what happened in the world.
func New(t testing.TB, options ...Options) *World {
	t.Helper()
	if len(options) > 1 {
		t.Fatal("scheduler0mock: New takes at most one Options")
	}
	chosen := append(options, Options{})[0]
	switch strict := os.Getenv("SCHEDULER0_MOCK_STRICT"); strings.ToLower(strict) {
	case "1", "true", "yes", "on":
		chosen.Strict = true
	case "", "0", "false", "no", "off":
	default:
		t.Fatalf("scheduler0mock: SCHEDULER0_MOCK_STRICT must be 1 or 0, not %q", strict)
	}
	server, err := sharedServer()
	if err != nil {
		t.Fatalf("scheduler0mock: %v", err)
	}
	setUp := setUpBody(server, chosen)
	name := describe(t, setUp)
	w := &World{URL: server.URL + "/worlds/" + worldName(name, server), t: t}
	isReady := false
	t.Cleanup(func() {
		t.Helper()
		w.finish(server, isReady, chosen.Strict)
	})
	var begun struct {
		Login    login
		Settings json.RawMessage
	}
	w.Call("PUT", "test", setUp, &begun)
	if chosen.Seed != "" {
		seed, err := os.ReadFile(chosen.Seed)
		if err != nil {
			t.Fatalf("scheduler0mock: cannot read the seed: %v", err)
		}
		if err := w.control("PUT", "state?settings="+url.QueryEscape(string(begun.Settings)), seed, nil); err != nil {
			t.Fatalf("scheduler0mock: %s: %v", chosen.Seed, err)
		}
		begun.Login = login{}
		w.Call("GET", "login", nil, &begun.Login)
	}
	w.APIKey, w.APISecret, w.AccountID = begun.Login.APIKey, begun.Login.APISecret, begun.Login.AccountID.String()
	w.Username, w.Password = begun.Login.Username, begun.Login.Password
	isReady = true
	return w
}

type login struct {
	APIKey, APISecret, Username, Password string
	AccountID                             json.Number
}

func setUpBody(server server, options Options) object {
	own := object{}
	if options.Profile != "" {
		own["profile"] = options.Profile
	}
	if options.APILevel != "" {
		own["apiLevel"] = options.APILevel
	}
	body := object{"defaults": object{"apiLevel": "1.2"}, "settings": []object{own}, "report": options.Strict}
	if server.APILevel != nil {
		body["defaults"] = object{"apiLevel": server.APILevel}
	}
	if server.Settings != nil {
		body["settings"] = []object{server.Settings, own}
	}
	body["acceptDifferences"] = append(append([]string{}, server.AcceptDifferences...), options.AcceptDifferences...)
	if !options.Now.IsZero() {
		body["clock"] = object{"mode": "frozen", "now": options.Now}
	} else if !server.HasClock {
		body["clock"], body["clockIsDefault"] = object{"mode": "frozen", "now": "2026-01-01T00:00:00Z"}, true
	}
	return body
}

// finish reports on the world and deletes it.
func (w *World) finish(server server, isReady, isStrict bool) {
	w.t.Helper()
	// A test that panics is marked as failed only after its cleanup.
	hasFailed := w.t.Failed() || bytes.Contains(debug.Stack(), []byte("\npanic("))
	if isReady && (hasFailed || isStrict) {
		var summary struct {
			Text           string
			StrictFailures []string
		}
		advice := url.QueryEscape("Let the application read world.Now in place of time.Now.")
		if err := w.control("GET", "test/summary?clockAdvice="+advice, nil, &summary); err != nil {
			w.t.Errorf("scheduler0mock: %v", err)
			return
		}
		if !hasFailed && !w.t.Skipped() && len(summary.StrictFailures) > 0 {
			hasFailed = true
			failures := strings.Join(summary.StrictFailures, "\n")
			w.t.Errorf("scheduler0mock: the test passed, but strict mode is on:\n%s", failures)
		}
		if hasFailed {
			w.t.Logf("scheduler0-mock: %s\n%s%s", w.URL, summary.Text, w.saveRecording(server))
		}
	}
	if err := w.control("DELETE", fmt.Sprintf("test?failed=%t", hasFailed), nil, nil); err != nil && isReady {
		w.t.Errorf("scheduler0mock: %v", err)
	}
}

// saveRecording returns a line for the report. `exec` and `sweep` read the same variable, and save their own.
func (w *World) saveRecording(server server) string {
	folder := os.Getenv("SCHEDULER0_MOCK_SAVE")
	if folder == "" || !server.isOurs {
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
