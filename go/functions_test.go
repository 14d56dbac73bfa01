package scheduler0mock

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

func TestAFunctionIsStubbedAndItsCallsAreListed(t *testing.T) {
	w := New(t, Options{
		FlaskPrefix: "/cron", FlaskTimezone: "Asia/Tokyo", FlaskAuth: "ada:tea", FlaskJobStores: []string{"durable"},
		FlaskExecutors: []string{"slow"}, FlaskJobDefaults: map[string]any{"maxInstances": 2},
	})
	w.Function("tasks:coffee", Function{Delay: time.Hour})
	w.Function("tasks:tea", Function{Result: "raises", Message: "no water", Delay: 36 * time.Hour})
	job := `{"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12, "kwargs": {"cup_size": "big"},
		"jobstore": "durable", "executor": "slow"}`
	response, err := http.Post(strings.Replace(w.URL, "//", "//ada:tea@", 1)+"/cron/jobs", "", strings.NewReader(job))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	equal(t, w.Advance(48*time.Hour).Failed, 2)
	call := w.FunctionCalls("tasks:tea")[0]
	equal(t, call.At, start.Add(3*time.Hour))
	equal(t, call.JobID, "flask:tea")
	equal(t, call.Kwargs["cup_size"].(string), "big")
	equal(t, len(w.FunctionCalls("")), 2)
}
