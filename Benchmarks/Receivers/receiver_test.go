// Prints the microseconds that a run takes with an http.Handler. handlers.py writes the module file.
package receivers

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"testing"
	"time"

	"scheduler0mock"
)

func TestReceiver(t *testing.T) {
	runs, err := strconv.Atoi(os.Getenv("RUNS"))
	if err != nil {
		t.Fatal(err)
	}
	world := scheduler0mock.New(t, scheduler0mock.Options{ExecutionQuota: "unlimited"})
	world.DeliverTo(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		_, _ = io.Copy(io.Discard, request.Body)
	}), "/due")
	world.Call("POST", "jobs", map[string]any{"spec": "@every 1m", "startDate": "2026-01-01T00:01:00Z", "executorId": 456, "data": "tea"}, nil)
	world.Advance(time.Duration(runs/10+1) * time.Minute)
	started := time.Now()
	if succeeded := world.Advance(time.Duration(runs) * time.Minute).Succeeded; succeeded != runs {
		t.Fatalf("%d of %d runs succeeded", succeeded, runs)
	}
	fmt.Println("microseconds Go", time.Since(started).Seconds()/float64(runs)*1e6)
}
