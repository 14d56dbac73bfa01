package scheduler0mock

import (
	"testing"
	"time"
)

func TestAnAdvanceWaitsForAWorker(t *testing.T) {
	w := New(t, Options{LeaseTTL: 90 * time.Minute})
	w.API("POST", "/local-executors", object{"name": "laptop", "command": "true", "createdBy": "test"}, nil)
	w.API("POST", "/jobs", []object{{
		"projectId": 123, "executorId": 457, "timezone": "UTC", "createdBy": "test",
		"spec": "0 0 * * * *", "startDate": "2026-01-01T01:00:00Z",
	}}, nil)
	done := make(chan bool)
	go func() {
		defer close(done)
		for last := start; last.Hour() < 5; time.Sleep(time.Millisecond) {
			if now := w.Now(); now.After(last) {
				w.API("GET", "/local-executors/457/jobs", nil, nil)
				row := object{"jobId": 1, "uniqueId": now, "state": 1, "lastExecutionTime": now}
				w.API("POST", "/local-executors/457/executions", []object{row}, nil)
				last = now
			}
		}
	}()
	equal(t, w.AdvanceWithWorkers(3*time.Hour).Succeeded, 3)
	equal(t, w.AdvanceToWithWorkers(start.Add(5*time.Hour)).Succeeded, 2)
	<-done
	equal(t, w.Advance(2*time.Hour).Failed, 1)
}
