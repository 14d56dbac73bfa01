package scheduler0mock

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestAPanicFailsTheWebhookUnlessTheResponseWasFlushed(t *testing.T) {
	for name, each := range map[string]struct {
		begin  func(http.ResponseWriter)
		status int
	}{
		"header":  {func(response http.ResponseWriter) { response.WriteHeader(200) }, 500},
		"body":    {func(response http.ResponseWriter) { fmt.Fprint(response, "ok") }, 500},
		"interim": {func(response http.ResponseWriter) { response.WriteHeader(103) }, 500},
		"flushed": {func(response http.ResponseWriter) { response.(http.Flusher).Flush() }, 200},
	} {
		t.Run(name, func(t *testing.T) {
			w := New(t, Options{AcceptDifferences: []string{"webhook-failed"}})
			w.DeliverTo(http.HandlerFunc(func(response http.ResponseWriter, _ *http.Request) {
				if w.Now().Day() == 2 {
					each.begin(response)
					panic("no tea")
				}
			}), "/hook")
			dailyJob(w, "0 0 9 * * *")
			w.Advance(3 * day)
			sent := w.Deliveries()
			equal(t, []int{sent[0].Status, sent[1].Status, sent[2].Status}, []int{200, each.status, 200})
			w.handlers.awaitResponded()
			var report struct{ Findings []struct{ Sentence string } }
			w.Call("GET", "test", nil, &report)
			equal(t, strings.Contains(fmt.Sprint(report), "was a success: panic: no tea"), each.status == 200)
		})
	}
}

func TestANilHandlerEndsTheDelivery(t *testing.T) {
	w := New(t)
	own := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer own.Close()
	w.API("PUT", "/executors/456", object{
		"name": "own", "type": "webhook_url", "webhookUrl": own.URL, "webhookMethod": "POST", "modifiedBy": "test",
	}, nil)
	w.DeliverTo(http.NotFoundHandler(), "")
	w.DeliverTo(nil, "")
	dailyJob(w, "0 0 9 * * *")
	equal(t, w.Advance(day).Succeeded, 1)
}

func TestAConnectionIsKeptUnlessAHandlerRunsOnAfterItsResponse(t *testing.T) {
	w := New(t)
	addresses, ended := make(chan string, 20), make(chan struct{})
	defer close(ended)
	w.DeliverTo(http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		addresses <- request.RemoteAddr
		if w.Now().Day() == 2 {
			response.WriteHeader(204)
			response.(http.Flusher).Flush()
			<-ended
		}
	}), "/hook")
	dailyJob(w, "0 0 9 * * *")
	equal(t, w.Advance(20*day).Succeeded, 20)
	uses := map[string]int{}
	for len(addresses) > 0 {
		uses[<-addresses]++
	}
	// The server may open further connections, because each of its threads keeps its own.
	equal(t, len(uses) > 1 && len(uses) < 10, true)
}
