package scheduler0mock

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"runtime"
	"strings"
)

// MustSucceed declares that the handler must not acknowledge a webhook when the call of this name has failed.
// A fake calls it first, and returns the error if there is one:
//
//	func (m *fakeMailer) Send(to string) error {
//		if err := m.world.MustSucceed("mailer.Send", errors.New("busy")); err != nil {
//			return err
//		}
//
// It returns nil, except once in a sweep's rerun. Only calls on the goroutine of a DeliverTo handler count.
func (w *World) MustSucceed(name string, failure error) error {
	w.t.Helper()
	if failure == nil {
		failure = fmt.Errorf("%s: injected by the sweep", name)
	}
	if !w.isSwept || w.endedAt.Load() != nil {
		return nil
	}
	call := object{"name": name}
	if _, isForWebhook := w.unanswered.Load(currentGoroutine()); isForWebhook {
		call["caller"] = describeLines(handlerFrames())
	}
	var response struct{ Fails bool }
	if err := w.control("POST", "sweep/dependency", call, &response); err != nil {
		w.t.Errorf("scheduler0mock: %v", err)
	}
	if response.Fails {
		return failure
	}
	return nil
}

// watched returns a handler whose goroutine is known until it begins to respond.
func (w *World) watched(handler http.Handler) http.Handler {
	return http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		goroutine := currentGoroutine()
		w.unanswered.Store(goroutine, true)
		defer w.unanswered.Delete(goroutine)
		handler.ServeHTTP(watchedResponse{response, func() { w.unanswered.Delete(goroutine) }}, request)
	})
}

type watchedResponse struct {
	http.ResponseWriter
	begin func()
}

func (r watchedResponse) WriteHeader(status int) {
	r.begin()
	r.ResponseWriter.WriteHeader(status)
}

func (r watchedResponse) Write(content []byte) (int, error) {
	r.begin()
	return r.ResponseWriter.Write(content)
}

func (r watchedResponse) Flush() {
	r.begin()
	r.ResponseWriter.(http.Flusher).Flush()
}

func (r watchedResponse) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	r.begin()
	return r.ResponseWriter.(http.Hijacker).Hijack()
}

func (r watchedResponse) Unwrap() http.ResponseWriter { return r.ResponseWriter }

// reportFirstFailure tells a sweep that what follows is not the test going on. t.Error has no hook, so each call asks.
func (w *World) reportFirstFailure() {
	test, isTest := w.t.(interface{ Failed() bool })
	if !w.isSwept || !isTest || !(test.Failed() || isPanicking()) || w.hasReportedFailure.Swap(true) {
		return
	}
	// The call that follows shows any error.
	_ = w.control("POST", "sweep/failure", object{"kind": "test", "message": "", "isNoticedLate": true}, nil)
}

// describePanic returns the header X-Mock-Handler. It has to be called while the handler's panic is being recovered.
func describePanic(problem any) string {
	_, isAccident := problem.(runtime.Error)
	description := object{"kind": "application", "message": fmt.Sprintf("panic: %.200s", fmt.Sprint(problem))}
	if frames := handlerFrames(); len(frames) > 0 {
		description["location"] = describeLines(frames[:1])
		isInFake := len(frames) > 1 && isTestFile(frames[0]) && !isTestFile(frames[1])
		description["isCrash"] = isAccident && !isInFake
	}
	text, _ := json.Marshal(object{"error": description})
	return url.PathEscape(string(text))
}

func isTestFile(frame runtime.Frame) bool { return strings.HasSuffix(frame.File, "_test.go") }

// handlerFrames returns this goroutine's stack, innermost first, without this package and the HTTP server.
func handlerFrames() (own []runtime.Frame) {
	counters := make([]uintptr, 64)
	frames := runtime.CallersFrames(counters[:runtime.Callers(1, counters)])
	here, more := frames.Next()
	for more {
		var frame runtime.Frame
		frame, more = frames.Next()
		isOurs := filepath.Dir(frame.File) == filepath.Dir(here.File)
		if !isOurs && !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "net/http.") {
			own = append(own, frame)
		}
	}
	return own
}

// describeLines names the innermost frames, beginning with the outermost of them.
func describeLines(frames []runtime.Frame) string {
	const mostLines = 6
	var lines []string
	for index := 0; index < len(frames) && index < mostLines; index++ {
		lines = append([]string{fmt.Sprintf("%s:%d", filepath.Base(frames[index].File), frames[index].Line)}, lines...)
	}
	return strings.Join(lines, " via ")
}
