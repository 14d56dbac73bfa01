package scheduler0mock

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

const day = 24 * time.Hour

var start = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

func equal[T any](t *testing.T, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Fatalf("got %#v, want %#v", got, want)
	}
}

func dailyJob(w *World, spec string) {
	w.API("POST", "/jobs", []object{{
		"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "test", "data": "tea",
		"spec": spec, "startDate": "2026-01-01T09:00:00Z",
	}}, nil)
}

// recorder is a test whose failures are kept instead of reported.
type recorder struct {
	testing.TB
	output   string
	failed   bool
	cleanups []func()
}

func (r *recorder) Failed() bool              { return r.failed }
func (r *recorder) Cleanup(f func())          { r.cleanups = append(r.cleanups, f) }
func (r *recorder) Logf(f string, a ...any)   { r.output += fmt.Sprintf(f+"\n", a...) }
func (r *recorder) Errorf(f string, a ...any) { r.failed = true; r.Logf(f, a...) }
func (r *recorder) Fatalf(f string, a ...any) { r.Errorf(f, a...); runtime.Goexit() }

func record(t *testing.T, test func(testing.TB)) *recorder {
	r, done := &recorder{TB: t}, make(chan bool)
	go func() {
		defer close(done)
		test(r)
	}()
	<-done
	for i := len(r.cleanups) - 1; i >= 0; i-- {
		r.cleanups[i]()
	}
	return r
}

func failsWith(t *testing.T, test func(testing.TB), texts ...string) {
	t.Helper()
	r := record(t, test)
	for _, text := range texts {
		if !r.failed || !strings.Contains(r.output, text) {
			t.Errorf("failed: %t; want %q in:\n%s", r.failed, text, r.output)
		}
	}
}

func TestDefaults(t *testing.T) {
	w := New(t)
	var settings struct{ APILevel, Profile string }
	w.Call("GET", "settings", nil, &settings)
	equal(t, []string{settings.APILevel, settings.Profile}, []string{"1.2", "realistic"})
	equal(t, []string{w.APIKey, w.APISecret, w.AccountID}, []string{"api-key", "api-secret", "123"})
	equal(t, w.Now(), start)
}

func TestOptions(t *testing.T) {
	seed := filepath.Join(t.TempDir(), "seed.yaml")
	if err := os.WriteFile(seed, []byte("accounts:\n  - {id: 7, name: Seven}\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	now := time.Date(2030, 5, 6, 7, 0, 0, 0, time.FixedZone("", 3600))
	w := New(t, Options{Seed: seed, Now: now, Profile: "server", APILevel: "1.0"})
	var settings struct{ APILevel, Profile string }
	w.Call("GET", "settings", nil, &settings)
	equal(t, []string{settings.APILevel, settings.Profile, w.APIKey}, []string{"1.0", "server", ""})
	equal(t, w.Now(), now.UTC())
}

func TestParallelTestsWithAnyNameHaveTheirOwnWorld(t *testing.T) {
	for _, name := range []string{"a/b", "a b", "a-b", "..", "%2F?#", "日本", "中国", "\n\x1b", strings.Repeat("long", 99)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, other := New(t), New(t)
			dailyJob(w, "0 0 9 * * *")
			equal(t, w.Advance(7*day).Fired, 7)
			equal(t, len(other.Jobs()), 0)
		})
	}
}

func TestTheWorldIsDeletedAtTheEnd(t *testing.T) {
	var url string
	t.Run("inner", func(t *testing.T) { url = New(t).URL })
	if err := send("GET", url+"/__admin/", "clock", nil, nil, nil); err == nil || !strings.Contains(err.Error(), "410") {
		t.Fatal(err)
	}
}

func TestClockJobsAndLogs(t *testing.T) {
	w := New(t)
	dailyJob(w, "0 0 9 * * *")
	job := w.Jobs()[0]
	equal(t, []any{job.ID, job.Data, job.Next, job.EndDate}, []any{JobID("1"), "tea", start.Add(9 * time.Hour), time.Time{}})
	sink := w.Sink("quickstart")
	sink.Respond(500, 200)
	equal(t, w.AdvanceTo(start.Add(2*day)), Advance{start, start.Add(2 * day), 2, 1, 1})
	equal(t, w.Run(job.ID).State, "success")
	first := w.Deliveries()[0]
	equal(t, []any{first.JobIDs, first.Status, first.Outcome, first.URL}, []any{[]JobID{"1"}, 500, "failed", sink.URL})
	equal(t, len(sink.Received()), 3)
	equal(t, w.Requests()[0].Operation, "createJobs")
	w.Freeze(start.Add(30 * day))
	equal(t, w.Advance(1500*time.Millisecond).To, start.Add(30*day+1500*time.Millisecond))
	var page struct{ Total int }
	w.API("GET", "/jobs", nil, &page)
	equal(t, page.Total, 1)
}

func TestListsAreNotCutAtTheDefaultLimit(t *testing.T) {
	w := New(t)
	dailyJob(w, "0 0 9 * * *")
	w.Advance(150 * day)
	equal(t, []int{len(w.Deliveries()), len(w.Sink("quickstart").Received())}, []int{150, 150})
}

func TestFaults(t *testing.T) {
	w := New(t)
	status := func() int {
		response, err := http.Get(w.URL + "/api/v1/healthcheck")
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		return response.StatusCode
	}
	w.Fault("status", Fault{Status: 503, After: 1, For: time.Hour, Where: &Where{Path: "/healthcheck"}})
	equal(t, []int{status(), status()}, []int{200, 503})
	w.EndFaults()
	w.Fault("slow", Fault{Delay: time.Millisecond})
	equal(t, status(), 200)
	equal(t, w.Requests()[2].Fault, "slow")
}

func TestDeliveryToAHandler(t *testing.T) {
	w := New(t)
	var got []string
	w.DeliverWithSecret(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		body, _ := io.ReadAll(request.Body)
		hasData := strings.Contains(string(body), "tea")
		got = append(got, fmt.Sprint(request.URL, " ", request.Header.Get("X-Webhook-Secret"), " ", hasData, w.Now().Day()))
	}), "/hooks/report", "s3")
	dailyJob(w, "0 0 9 * * *")
	w.Advance(2 * day)
	equal(t, got, []string{"/hooks/report s3 true 1", "/hooks/report s3 true 2"})
}

func TestAHandlerThatPanicsIsInTheReport(t *testing.T) {
	failsWith(t, func(t testing.TB) {
		w := New(t)
		w.DeliverTo(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("no tea") }), "/hook")
		dailyJob(w, "0 0 9 * * *")
		t.Errorf("%d failed", w.Advance(day).Failed)
	}, "1 failed", "/hook panicked: no tea", "world_test.go", "webhooks that failed:", "panic: no tea")
}

func TestErrorsFailTheTest(t *testing.T) {
	failsWith(t, func(t testing.TB) { New(t).Fault("no-leeder", Fault{}) }, "PUT faults/no-leeder", "no-leader", "clock: frozen")
	failsWith(t, func(t testing.TB) { New(t).API("GET", "/jobs/9", nil, nil) }, "GET /jobs/9: 404")
	failsWith(t, func(t testing.TB) { New(t, Options{Profile: "real"}) }, "PUT test: 400", "documented")
	failsWith(t, func(t testing.TB) { New(t, Options{Seed: "missing.json"}) }, "missing.json")
	failsWith(t, func(t testing.TB) { New(t, Options{Seed: "go.mod"}) }, "go.mod: PUT test/seed: 400")
}

func TestStrictMode(t *testing.T) {
	fiveFields := func(options Options) func(testing.TB) {
		return func(t testing.TB) { dailyJob(New(t, options), "0 9 * * *") }
	}
	failsWith(t, fiveFields(Options{Strict: true}), "strict mode is on:\ncron-seconds-first", "Write six fields")
	failsWith(t, fiveFields(Options{}), "does not show that the code works in production")
	t.Setenv("SCHEDULER0_MOCK_STRICT", "0")
	plain := record(t, fiveFields(Options{}))
	equal(t, []bool{plain.failed, strings.Contains(plain.output, "warning: cron-seconds-first")}, []bool{false, true})
	equal(t, record(t, fiveFields(Options{Strict: true, AcceptDifferences: []string{"cron-seconds-first"}})).output, "")
	t.Setenv("SCHEDULER0_MOCK_STRICT", "on")
	failsWith(t, fiveFields(Options{}), "strict mode is on")
	t.Setenv("SCHEDULER0_MOCK_STRICT", "ture")
	failsWith(t, fiveFields(Options{}), "must be 1 or 0")
}

func TestAnIncompleteListFailsTheTest(t *testing.T) {
	w := New(t)
	for megabytes := 0; megabytes < 33; megabytes++ {
		w.API("GET", "/healthcheck", make([]byte, 1<<20), nil)
	}
	failsWith(t, func(t testing.TB) { w.For(t).Requests() }, "more rows than the server keeps")
}

func TestNowReturnsTheLastTimeAfterTheTest(t *testing.T) {
	stop, last := make(chan bool), make(chan time.Time)
	passed := t.Run("with a worker", func(t *testing.T) {
		w := New(t)
		go func() {
			for {
				select {
				case <-stop:
					last <- w.Now()
					return
				default:
					w.Now()
				}
			}
		}()
		w.Advance(day)
	})
	close(stop)
	if passed { // Otherwise the worker may not have started.
		equal(t, <-last, start.Add(day))
	}
}

func TestWaitingForASink(t *testing.T) {
	w := New(t)
	dailyJob(w, "0 0 9 * * *")
	failsWith(t, func(t testing.TB) { w.For(t).Sink("quickstart").Wait(1, time.Millisecond) }, "got 0 of 1 requests")
	w.Call("PUT", "clock", object{"mode": "ticking", "now": "2026-01-01T08:59:59.900Z"}, nil)
	equal(t, len(w.Sink("quickstart").Wait(1, time.Minute)), 1)
}

func TestDifferencesOfALoggedRequest(t *testing.T) {
	w := New(t, Options{AcceptDifferences: []string{"cron-seconds-first"}})
	dailyJob(w, "0 0 9 * * *")
	dailyJob(w, "0 9 * * *")
	requests := w.Requests()
	equal(t, w.Differences(requests[0]), []Difference{})
	equal(t, w.Differences(requests[1])[0].Name, "cron-seconds-first")
}

func TestASeedMayBeLargerThanOtherBodies(t *testing.T) {
	seed := filepath.Join(t.TempDir(), "seed.json")
	text := `{"jobs": [{"spec": "0 0 9 * * *"}]` + strings.Repeat(" ", 9<<20) + "}"
	if err := os.WriteFile(seed, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	equal(t, len(New(t, Options{Seed: seed}).Jobs()), 1)
}

func TestResetReturnsToTheOptionsAndKeepsTheHandler(t *testing.T) {
	w := New(t, Options{Now: start.Add(day), APILevel: "1.0", AcceptDifferences: []string{"webhook-failed"}})
	w.DeliverTo(http.NotFoundHandler(), "/hook")
	for round := 0; round < 2; round++ {
		var settings struct{ APILevel string }
		w.Call("GET", "settings", nil, &settings)
		equal(t, []any{w.Now(), settings.APILevel, len(w.Jobs())}, []any{start.Add(day), "1.0", 0})
		dailyJob(w, "0 0 9 * * *")
		w.Advance(day)
		equal(t, w.Deliveries()[0].Status, 404)
		w.Reset()
	}
}

func TestAHandlerWaitsForTheTest(t *testing.T) {
	world := New(t)
	var calls atomic.Int32
	world.DeliverTo(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { calls.Add(1) }), "/hook")
	for range [3]int{} {
		job := object{"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "test", "spec": "@daily"}
		world.API("POST", "/jobs", []object{job}, nil)
	}
	time.Sleep(20 * time.Millisecond)
	equal(t, calls.Load(), 2)
	world.Advance(0)
	equal(t, calls.Load(), 3)
}
