package scheduler0mock

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"path/filepath"
	"regexp"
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
	if _, isForWebhook := w.unanswered.Load(currentGoroutine()); isForWebhook && canNameGoroutines() {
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

// checkStacks tells a sweep what it has lost if this version of Go prints its stacks in another way.
func (w *World) checkStacks() {
	const why = ": this Go's stack traces are unknown."
	if !canSeePanics() {
		w.Call("POST", "sweep/self-check", object{"message": "Noticing that a test panics" + why, "lost": "firstFailure"}, nil)
	}
	if !canNameGoroutines() {
		w.Call("POST", "sweep/self-check", object{"message": "Failing the calls of MustSucceed" + why}, nil)
	}
}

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
	types, origin, frames := []string{fmt.Sprintf("%T", problem)}, "raise", []object{}
	if _, isFromRuntime := problem.(runtime.Error); isFromRuntime {
		types, origin = []string{"runtime.Error"}, "operation"
	}
	for _, frame := range handlerFrames() {
		frames = append([]object{{"file": filepath.Base(frame.File), "line": frame.Line}}, frames...)
	}
	message := fmt.Sprintf("panic: %.200s", fmt.Sprint(problem))
	text, _ := json.Marshal(object{"errors": []object{{"message": message, "types": types, "frames": frames, "origin": origin}}})
	return url.PathEscape(string(text))
}

// handlerFrames returns this goroutine's stack, innermost first, without this package and other libraries.
func handlerFrames() (own []runtime.Frame) {
	counters := make([]uintptr, 64)
	frames := runtime.CallersFrames(counters[:runtime.Callers(0, counters)])
	callers, _ := frames.Next()
	here, more := frames.Next()
	// With -trimpath this folder is ".", and only the runtime and the HTTP server are recognised.
	standardLibrary := filepath.Dir(filepath.Dir(callers.File)) + "/"
	for more {
		var frame runtime.Frame
		frame, more = frames.Next()
		isOurs := filepath.Dir(frame.File) == filepath.Dir(here.File)
		if !isOurs && !strings.HasPrefix(frame.File, standardLibrary) && !libraryFile.MatchString(frame.File) {
			own = append(own, frame)
		}
	}
	return own
}

var libraryFile = regexp.MustCompile(`^(runtime|net/http)/|/pkg/mod/|/vendor/[^/]+\.[^/]+/`)

// describeLines names the innermost frames, beginning with the outermost of them.
func describeLines(frames []runtime.Frame) string {
	const mostLines = 6
	var lines []string
	for index := 0; index < len(frames) && index < mostLines; index++ {
		lines = append([]string{fmt.Sprintf("%s:%d", filepath.Base(frames[index].File), frames[index].Line)}, lines...)
	}
	return strings.Join(lines, " via ")
}
