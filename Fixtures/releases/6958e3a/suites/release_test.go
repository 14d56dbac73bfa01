// A user's tests, written for the Go package 0.3.0. Never edit this file.
package release

import (
	"net/http"
	"testing"
	"time"

	"scheduler0mock"
)

type object = map[string]any

func schedule(world *scheduler0mock.World, executor int, spec string) {
	world.API("POST", "jobs", []object{{
		"projectId": 123, "executorId": executor, "timezone": "UTC", "createdBy": "me",
		"spec": spec, "startDate": "2026-01-01T01:00:00Z",
	}}, nil)
}

func TestAWeek(t *testing.T) {
	world := scheduler0mock.New(t, scheduler0mock.Options{Strict: true})
	schedule(world, 456, "0 0 1 * * *")
	if week := world.Advance(7 * 24 * time.Hour); week.Succeeded != 7 {
		t.Fatal(week)
	}
}

func TestADecodedProject(t *testing.T) {
	var project struct {
		ID, AccountID             int64
		Name, Description         string
		DateCreated, DateModified time.Time
	}
	var page object
	world := scheduler0mock.New(t)
	world.API("GET", "projects/123", nil, &project)
	world.API("GET", "projects", nil, &page)
	world.CheckDecoded(page)
	world.CheckDecoded(project, scheduler0mock.Decoded{Request: world.Requests()[0].ID, Ignore: []string{"createdBy"}})
}

func TestAWorker(t *testing.T) {
	world := scheduler0mock.New(t, scheduler0mock.Options{LeaseTTL: 90 * time.Minute})
	world.API("POST", "local-executors", object{"name": "laptop", "command": "true", "createdBy": "me"}, nil)
	schedule(world, 457, "0 0 * * * *")
	start, done := world.Now(), make(chan bool)
	go func() {
		defer close(done)
		for hour := time.Hour; hour <= 3*time.Hour; hour += time.Hour {
			due := start.Add(hour)
			for world.Now().Before(due) {
				time.Sleep(5 * time.Millisecond)
			}
			world.API("GET", "local-executors/457/jobs", nil, nil)
			row := object{"jobId": 1, "uniqueId": due, "state": 1, "lastExecutionTime": due}
			world.API("POST", "local-executors/457/executions", []object{row}, nil)
		}
	}()
	first, second := world.AdvanceWithWorkers(2*time.Hour), world.AdvanceToWithWorkers(start.Add(3*time.Hour))
	<-done
	if first.Succeeded != 2 || second.Succeeded != 1 {
		t.Fatal(first, second)
	}
}

func TestADocumentedError(t *testing.T) {
	world := scheduler0mock.New(t)
	world.Fault("status", scheduler0mock.Fault{Status: 404, Documented: true})
	request, _ := http.NewRequest("GET", world.URL+"/api/v1/projects/123", nil)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if response.StatusCode != 404 {
		t.Fatal(response.Status)
	}
}
