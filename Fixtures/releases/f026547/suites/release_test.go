// A user's tests, written for the Go package 0.9.2. Never edit this file.
package release

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"scheduler0mock"
)

func TestAWeek(t *testing.T) {
	t.Setenv("SCHEDULER0_MOCK_FAIL_ON_HAZARDS", "1")
	world := scheduler0mock.New(t, scheduler0mock.Options{APILevel: "1.2"})
	risky := `{"prompt": "Retry failed webhooks every day at 9am", "createdBy": "app"}`
	request, _ := http.NewRequest("POST", world.URL+"/api/v1/ai/schedule", strings.NewReader(risky))
	request.Header = http.Header{"X-Api-Key": {"api-key"}, "X-Secret-Key": {"api-secret"}, "X-Account-Id": {"123"}}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		t.Fatal(err)
	}
	response.Body.Close()
	if runs := world.Advance(7 * 24 * time.Hour).Succeeded; runs != 7 {
		t.Fatal(runs)
	}
}
