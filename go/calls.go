package scheduler0mock

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"
)

// list decodes all rows at path into result. It fails the test rather than return only some of them.
func (w *World) list(path string, result any) {
	w.t.Helper()
	const limit = 100_000
	var page json.RawMessage
	var counts struct{ Total, Evicted int }
	w.Call("GET", fmt.Sprint(path, "?limit=", limit), nil, &page)
	for _, target := range []any{&counts, result} {
		if err := json.Unmarshal(page, target); err != nil {
			w.fail(fmt.Errorf("GET %s: %w", path, err))
		}
	}
	if counts.Evicted > 0 || counts.Total > limit {
		w.fail(fmt.Errorf("%s has more rows than the server keeps or returns; Call reads the newest", path))
	}
}

// Now returns the world's time. Give the application this method in place of time.Now.
// After the test has ended it returns the last known time, so a goroutine that is still running can call it.
func (w *World) Now() time.Time {
	w.t.Helper()
	var clock struct{ Now time.Time }
	err := w.control("GET", "clock", nil, &clock)
	if last := w.endedAt.Load(); last != nil {
		return *last
	}
	if err != nil {
		w.fail(err)
	}
	return clock.Now
}

// Freeze sets the clock. An overdue job then runs once; use AdvanceTo to get every run.
func (w *World) Freeze(at time.Time) {
	w.t.Helper()
	w.Call("PUT", "clock", object{"mode": "frozen", "now": at}, nil)
}

// Advance moves the clock, runs every job that becomes due, and returns when all webhooks have completed.
func (w *World) Advance(by time.Duration) (result Advance) {
	w.t.Helper()
	w.Call("POST", "clock/advance", object{"by": duration(by)}, &result)
	return result
}

// AdvanceTo is Advance up to a date.
func (w *World) AdvanceTo(to time.Time) (result Advance) {
	w.t.Helper()
	w.Call("POST", "clock/advance", object{"to": to}, &result)
	return result
}

// AdvanceWithWorkers is Advance for a local executor's worker that runs meanwhile and reads Now. The clock stays at each
// of its runs until the result is reported, for at most the webhook timeout.
func (w *World) AdvanceWithWorkers(by time.Duration) (result Advance) {
	w.t.Helper()
	w.Call("POST", "clock/advance", object{"by": duration(by), "waitForWorkers": true}, &result)
	return result
}

// AdvanceToWithWorkers is AdvanceWithWorkers up to a date.
func (w *World) AdvanceToWithWorkers(to time.Time) (result Advance) {
	w.t.Helper()
	w.Call("POST", "clock/advance", object{"to": to, "waitForWorkers": true}, &result)
	return result
}

// Jobs returns the jobs of all accounts.
func (w *World) Jobs() []Job {
	w.t.Helper()
	var list struct{ Jobs []Job }
	w.list("jobs", &list)
	return list.Jobs
}

// Run runs a job now, without changing its schedule.
func (w *World) Run(job JobID) (result Run) {
	w.t.Helper()
	w.Call("POST", "jobs/"+url.PathEscape(string(job))+"/run", nil, &result)
	return result
}

// Requests returns what clients sent to the API, oldest first.
func (w *World) Requests() []Request {
	w.t.Helper()
	var list struct{ Requests []Request }
	w.list("requests", &list)
	return list.Requests
}

// Differences returns where the real server would have handled a request of the log differently.
func (w *World) Differences(request Request) []Difference {
	w.t.Helper()
	var row struct{ Differences []Difference }
	w.Call("GET", fmt.Sprint("requests/", request.ID), nil, &row)
	return row.Differences
}

// Deliveries returns the webhooks that were sent, oldest first.
func (w *World) Deliveries() []Delivery {
	w.t.Helper()
	var list struct{ Deliveries []Delivery }
	w.list("deliveries", &list)
	return list.Deliveries
}

// Fault switches on a fault of `scheduler0-mock faults`, such as Fault("status", Fault{Status: 503, Times: 1}).
func (w *World) Fault(name string, fault Fault) {
	w.t.Helper()
	w.Call("PUT", "faults/"+url.PathEscape(name), faultBody(fault), nil)
}

func faultBody(fault Fault) any {
	return struct {
		Fault
		Delay  any `json:"delay,omitempty"`
		For    any `json:"for,omitempty"`
		Jitter any `json:"jitter,omitempty"`
		By     any `json:"by,omitempty"`
	}{fault, nilIfZero(fault.Delay), nilIfZero(fault.For), nilIfZero(fault.Jitter), nilIfZero(fault.By)}
}

// EndFaults switches all faults off.
func (w *World) EndFaults() {
	w.t.Helper()
	w.Call("DELETE", "faults", nil, nil)
}

// Sink is a built-in webhook receiver that keeps what it receives.
type Sink struct {
	// URL is the address for an executor.
	URL string

	world *World
	path  string
}

// Sink returns the sink of that name. The default seed's executor 456 calls "quickstart".
func (w *World) Sink(name string) Sink {
	return Sink{w.URL + "/__sink/" + url.PathEscape(name), w, "sinks/" + url.PathEscape(name)}
}

// Received returns what has arrived, oldest first.
func (s Sink) Received() []Received {
	s.world.t.Helper()
	var list struct{ Received []Received }
	s.world.list(s.path, &list)
	return list.Received
}

// Wait returns what has arrived, as soon as that is count requests or more. It fails the test after timeout.
func (s Sink) Wait(count int, timeout time.Duration) []Received {
	s.world.t.Helper()
	err := s.world.control("GET", fmt.Sprintf("%s?atLeast=%d&within=%s", s.path, count, duration(timeout)), nil, nil)
	var response errorResponse
	if errors.As(err, &response) && response.status == http.StatusRequestTimeout {
		err = fmt.Errorf("%s got %d of %d requests in time", s.path, len(s.Received()), count)
	}
	if err != nil {
		s.world.fail(err)
	}
	return s.Received()
}

// Respond sets the statuses of the next responses. The last one repeats.
func (s Sink) Respond(statuses ...int) {
	s.world.t.Helper()
	answers := []object{}
	for _, status := range statuses {
		answers = append(answers, object{"status": status})
	}
	s.world.Call("PUT", s.path, object{"answers": answers}, nil)
}

func duration(d time.Duration) string { return fmt.Sprintf("%dms", d.Milliseconds()) }

func nilIfZero(d time.Duration) any {
	if d == 0 {
		return nil
	}
	return duration(d)
}
