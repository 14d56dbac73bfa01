// A user's tests, written for the Go package 0.2.0. Never edit this file.
package release

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"scheduler0mock"
)

const day = 24 * time.Hour

func schedule(world *scheduler0mock.World, spec string) {
	world.API("POST", "jobs", []map[string]any{{
		"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "data": "tea",
		"spec": spec, "startDate": "2026-01-01T09:00:00Z",
	}}, nil)
}

func expect(t *testing.T, want string, got ...any) {
	t.Helper()
	if fmt.Sprintln(got...) != want+"\n" {
		t.Fatalf("got %v, want [%s]", got, want)
	}
}

func TestAWeek(t *testing.T) {
	world := scheduler0mock.New(t, scheduler0mock.Options{Strict: true})
	expect(t, "api-key api-secret 123", world.APIKey, world.APISecret, world.AccountID)
	schedule(world, "0 0 9 * * *")
	world.Sink("quickstart").Respond(500, 200)
	week := world.Advance(7 * day)
	expect(t, "7 6 1", week.Fired, week.Succeeded, week.Failed)
	expect(t, "POST", world.Sink("quickstart").Wait(7, time.Minute)[6].Method)
	job := world.Jobs()[0]
	expect(t, "1 tea active 2026-01-08T09:00:00Z", job.ID, job.Data, job.Status, job.Next.Format(time.RFC3339))
	expect(t, "1 success", world.AdvanceTo(job.Next).Fired, world.Run(job.ID).State)
}

func TestAHandlerDecidesTheStatus(t *testing.T) {
	for want, handler := range map[string]http.HandlerFunc{
		"200 success": func(http.ResponseWriter, *http.Request) {},
		"404 failed":  http.NotFound,
		"500 failed":  func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(200); panic("no tea") },
		"202 success": func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/due" && r.Header.Get("X-Webhook-Secret") == "hush" {
				w.WriteHeader(202)
			}
		},
	} {
		world := scheduler0mock.New(t)
		world.DeliverWithSecret(handler, "/due", "hush")
		schedule(world, "0 0 9 * * *")
		world.Advance(day)
		expect(t, want, world.Deliveries()[0].Status, world.Deliveries()[0].Outcome)
	}
}

func TestAResetRestoresTheOptions(t *testing.T) {
	start := time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)
	faults := map[string]scheduler0mock.Fault{"webhook-status": {Status: 503, Times: 1}}
	world := scheduler0mock.New(t, scheduler0mock.Options{Now: start, Faults: faults})
	for round := 0; round < 2; round++ {
		expect(t, "true 0", world.Now().Equal(start), len(world.Jobs()))
		schedule(world, "0 0 9 * * *")
		expect(t, "1 webhook-status", world.Advance(2*day).Failed, world.Deliveries()[0].Fault)
		world.Reset()
	}
}

func TestFaultsAndDifferences(t *testing.T) {
	world := scheduler0mock.New(t)
	schedule(world, "0 9 * * *")
	request := world.Requests()[0]
	expect(t, "createJobs 202 cron-seconds-first", request.Operation, request.Status, world.Differences(request)[0].Name)
	world.Fault("missed-run", scheduler0mock.Fault{Where: &scheduler0mock.Where{Job: 1}})
	expect(t, "0", world.Advance(day).Fired)
	world.EndFaults()
	var clock struct{ Mode string }
	world.Call("GET", "clock", nil, &clock)
	expect(t, "1 frozen", world.Advance(day).Fired, clock.Mode)
}
