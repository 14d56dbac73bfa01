package runners

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"scheduler0mock"
)

// These are for a sweep. A test's name says what its application does.

func worldWithJob(t *testing.T, accept ...string) *scheduler0mock.World {
	world := scheduler0mock.New(t, scheduler0mock.Options{Now: time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), Accept: accept})
	world.Call("POST", "jobs", map[string]any{"spec": "0 0 9 * * *", "retryMax": 0}, nil)
	return world
}

func cancelJob(world *scheduler0mock.World) error {
	request, _ := http.NewRequest("DELETE", world.URL+"/api/v1/jobs/1", strings.NewReader(`{"deletedBy":"me"}`))
	request.Header = http.Header{"X-Api-Key": {world.APIKey}, "X-Secret-Key": {world.APISecret}, "X-Account-Id": {"123"}}
	request.Close = true
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 400 {
		return errors.New(response.Status)
	}
	return nil
}

func cancelSilently(t *testing.T, handle func()) {
	world := worldWithJob(t)
	world.DeliverTo(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { handle() }), "/hook")
	_ = cancelJob(world)
	world.Advance(24 * time.Hour)
}

func sendMail(t *testing.T, world *scheduler0mock.World, statusAfterFailure int) {
	sent := make(chan bool, 10)
	world.DeliverTo(http.HandlerFunc(func(response http.ResponseWriter, _ *http.Request) {
		if world.MustSucceed("mailer.send", errors.New("busy")) != nil {
			response.WriteHeader(statusAfterFailure)
			return
		}
		sent <- true
		response.WriteHeader(http.StatusOK)
		assert.NoError(t, world.MustSucceed("after.response", nil))
	}), "/hook")
	world.Advance(24 * time.Hour)
	assert.Len(t, sent, 1)
}

func TestSweptReports(t *testing.T) {
	world := worldWithJob(t)
	assert.NoError(t, cancelJob(world))
	assert.Zero(t, world.Advance(24*time.Hour).Fired)
}

func TestSweptCrashes(t *testing.T) {
	records := map[int]*struct{ runs int }{}
	cancelSilently(t, func() { records[1].runs++ })
}

func TestSweptRefuses(t *testing.T) { cancelSilently(t, func() { panic("unknown record") }) }

func TestSweptAcknowledges(t *testing.T) {
	sendMail(t, worldWithJob(t, "dependency-fails"), http.StatusOK)
}

func TestSweptFails(t *testing.T) { sendMail(t, worldWithJob(t), http.StatusBadGateway) }
