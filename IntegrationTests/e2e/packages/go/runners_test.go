// Most of these tests fail on purpose. test_go_runners.py reads what they print.
package runners

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/stretchr/testify/suite"
	"go.uber.org/goleak"
	"scheduler0mock"
)

const day = 24 * time.Hour

var shared *scheduler0mock.Shared

func TestMain(m *testing.M) {
	if os.Getenv("SHARED") == "" {
		goleak.VerifyTestMain(m)
	}
	shared = scheduler0mock.NewShared(scheduler0mock.Options{Strict: true})
	os.Exit(shared.Close(m.Run()))
}

func schedule(world *scheduler0mock.World, spec string) {
	world.API("POST", "/jobs", []map[string]any{{
		"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC",
		"spec": spec, "startDate": "2026-01-01T09:00:00Z",
	}}, nil)
}

func handledBy(t *testing.T, handler func(), options ...scheduler0mock.Options) *scheduler0mock.World {
	world := scheduler0mock.New(t, options...)
	schedule(world, "0 0 9 * * *")
	world.DeliverTo(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { handler() }), "/hook")
	return world
}

func blockForever() { select {} }

func TestPasses(t *testing.T) { require.Equal(t, 1, handledBy(t, func() {}).Advance(day).Succeeded) }

func TestHandlerNeverReturns(t *testing.T) {
	world := handledBy(t, blockForever, scheduler0mock.Options{WebhookTimeout: time.Second})
	require.Equal(t, 1, world.Advance(day).Succeeded)
}

func TestHandlerPanics(t *testing.T) {
	world := handledBy(t, func() { panic(fmt.Sprint("no tea at ", time.Now())) })
	require.Equal(t, 7, world.Advance(7*day).Succeeded)
}

func TestHandlerRequires(t *testing.T) { handledBy(t, func() { require.Equal(t, 1, 2) }).Advance(day) }

func TestTimesOut(t *testing.T) { handledBy(t, blockForever).Advance(day) }

func TestSharedDiffers(t *testing.T)      { schedule(shared.For(t), "0 9 * * *") }
func TestSharedIsCorrect(t *testing.T)    { require.Len(t, shared.For(t).Jobs(), 1) }
func TestSharedDiffersAgain(t *testing.T) { schedule(shared.For(t), "0 9 * * *") }
func TestWithoutFor(t *testing.T)         { schedule(shared.World, "0 9 * * *") }

type worldSuite struct {
	suite.Suite
	world *scheduler0mock.World
}

func (s *worldSuite) SetupSuite()         { s.world = scheduler0mock.New(s.T()) }
func (s *worldSuite) TestError()          { s.world.Fault("no-leeder", scheduler0mock.Fault{}) }
func (s *worldSuite) TestErrorWithFor()   { s.world.For(s.T()).Run("9") }
func (s *worldSuite) TestLaterOnePasses() { s.Empty(s.world.Jobs()) }

func TestSuite(t *testing.T) { suite.Run(t, new(worldSuite)) }

func TestUnusedInParallel(t *testing.T) {
	speak, spoken := make(chan bool), make(chan bool)
	t.Run("unused", func(t *testing.T) {
		t.Parallel()
		scheduler0mock.New(t).Sink("orders").Respond(500)
		close(speak)
		<-spoken
	})
	t.Run("other", func(t *testing.T) {
		t.Parallel()
		<-speak
		t.Log("the last line before the note")
		close(spoken)
	})
}

func TestNewFlags(t *testing.T) {
	flag.CommandLine = flag.NewFlagSet("app", flag.ContinueOnError)
	scheduler0mock.New(t).Sink("orders").Respond(500)
}
