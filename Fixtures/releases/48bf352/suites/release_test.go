// A user's tests, written for the Go package 0.4.0. Never edit this file.
package release

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"scheduler0mock"
)

func post(t *testing.T, url, job string) {
	response, err := http.Post(url, "application/json", strings.NewReader(job))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != 200 {
		t.Fatal(response.Status)
	}
}

func TestAWeek(t *testing.T) {
	world := scheduler0mock.New(t, scheduler0mock.Options{Strict: true})
	post(t, world.URL+"/scheduler/jobs", `{"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12}`)
	if week := world.Advance(7 * 24 * time.Hour); week.Succeeded != 7 || len(world.FunctionCalls("")) != 7 {
		t.Fatal(week)
	}
}

func TestAConfiguredScheduler(t *testing.T) {
	world := scheduler0mock.New(t, scheduler0mock.Options{
		FlaskPrefix: "/cron", FlaskTimezone: "Asia/Tokyo", FlaskAuth: "ada:tea", FlaskJobStores: []string{"durable"},
		FlaskExecutors: []string{"slow"}, FlaskJobDefaults: map[string]any{"maxInstances": 2},
	})
	world.Function("tasks:tea", scheduler0mock.Function{Result: "raises", Message: "no water", Delay: 36 * time.Hour})
	post(t, strings.Replace(world.URL, "//", "//ada:tea@", 1)+"/cron/jobs", `{"id": "tea", "func": "tasks:tea",
		"trigger": "cron", "hour": 12, "args": ["green"], "kwargs": {"cup": "big"}, "jobstore": "durable", "executor": "slow"}`)
	if days := world.Advance(48 * time.Hour); days.Failed != 2 {
		t.Fatal(days)
	}
	call := world.FunctionCalls("tasks:tea")[0]
	if call.At.Hour() != 3 || call.JobID != "flask:tea" || call.Args[0] != "green" || call.Kwargs["cup"] != "big" {
		t.Fatal(call)
	}
}

func TestANewerServer(t *testing.T) {
	var project struct{ DateCreated time.Time }
	world := scheduler0mock.New(t)
	world.Fault("precise-dates", scheduler0mock.Fault{})
	world.Fault("new-field", scheduler0mock.Fault{})
	world.API("GET", "projects/123", nil, &project)
	if project.DateCreated.Nanosecond() == 0 {
		t.Fatal(project)
	}
}
