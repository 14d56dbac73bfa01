// A user's tests, written for the Go package 0.11.0. Never edit this file.
package release

import (
	"net/http"
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeekBeginsWithAScriptedFailure(t *testing.T) {
	world := scheduler0mock.New(t)
	world.Call("POST", "jobs", map[string]any{"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}, nil)
	world.Outcomes(456, []scheduler0mock.Outcome{{Result: "failure"}}, "live")
	if failed := world.Advance(7 * 24 * time.Hour).Failed; failed != 1 {
		t.Fatal(failed)
	}
	world.EndOutcomes(456)
	if sent := world.Delivery(world.Deliveries()[0]); sent.Request.Header.Get("Content-Type") != "application/json" {
		t.Fatal(sent)
	}
}

func TestAFaultHasHeaders(t *testing.T) {
	world := scheduler0mock.New(t)
	world.Fault("status", scheduler0mock.Fault{Status: 503, Headers: &scheduler0mock.Headers{"Retry-After": "1"}})
	response, err := http.Get(world.URL + "/api/v1/jobs")
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
	if wait := world.Request(world.Requests()[0]).Response.Header.Get("Retry-After"); wait != "1" {
		t.Fatal(wait)
	}
}
