package scheduler0mock

import (
	"fmt"
	"net"
	"net/http"
	"runtime/debug"
	"sync"
	"time"
)

// handlerGrace is how long the end of a test waits for a handler that is still running.
const handlerGrace = 2 * time.Second

// DeliverTo sends the world's webhooks to handler, one at a time. Executors keep their path and query, whatever
// their host. Unless path is empty, the seed's executor 456 calls it. A panic is logged and becomes a 500,
// unless the response was flushed. DeliverTo(nil, "") sends webhooks to their executors' URLs again.
func (w *World) DeliverTo(handler http.Handler, path string) {
	w.t.Helper()
	w.DeliverWithSecret(handler, path, "")
}

// DeliverWithSecret is DeliverTo, with a webhook secret for executor 456.
func (w *World) DeliverWithSecret(handler http.Handler, path, secret string) {
	w.t.Helper()
	if handler == nil && path == "" {
		w.Call("DELETE", "forwarding", nil, nil)
		return
	}
	if isInBubble() {
		warn("DeliverTo listens on a socket, so time.Sleep and synctest.Wait in the same bubble never return")
	}
	if w.isSwept {
		handler = w.watched(handler)
	}
	url, err := w.handlers.serve(handler)
	if err != nil {
		w.fail(err)
	}
	body := object{"to": url, "path": nilIfEmpty(path), "webhookSecret": nilIfEmpty(secret), "inProcess": true}
	w.Call("PUT", "forwarding", body, nil)
}

// handlers serves the webhook handlers of one world, and keeps how they failed.
type handlers struct {
	lock    sync.Mutex
	servers []*http.Server
	// running has the path of each webhook that is being handled, by its goroutine.
	running  map[string]string
	failures []handlerError
}

// handlerError is the first failure at one place in the source, and the number of all failures there.
type handlerError struct {
	Text  string `json:"text"`
	Count int    `json:"count"`
	place string
}

func (h *handlers) serve(handler http.Handler) (url string, err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	server := &http.Server{Handler: http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		h.call(handler, response, request)
	})}
	server.ConnContext = withConnection
	h.lock.Lock()
	defer h.lock.Unlock()
	if h.running == nil {
		h.running = map[string]string{}
	}
	h.servers = append(h.servers, server)
	go func() { _ = server.Serve(connectionListener{listener}) }()
	return "http://" + listener.Addr().String(), nil
}

// call runs the handler. Every webhook passes through here.
func (h *handlers) call(handler http.Handler, response http.ResponseWriter, request *http.Request) {
	goroutine, path, hasReturned := currentGoroutine(), request.URL.Path, false
	connection := connectionOf(request)
	if connection.accept() != nil {
		panic(http.ErrAbortHandler)
	}
	defer connection.isHandling.Store(false)
	// The handler sees the headers that a server at a URL gets.
	request.Header.Set("Connection", "close")
	h.lock.Lock()
	h.running[goroutine] = path
	h.lock.Unlock()
	defer func() {
		h.lock.Lock()
		defer h.lock.Unlock()
		delete(h.running, goroutine)
		if problem := recover(); problem != nil {
			h.failures = withFailure(h.failures, path, fmt.Sprint("panicked: ", problem), string(debug.Stack()))
			header := http.Header{"X-Mock-Handler": {describePanic(problem)}}
			connection.respondWithError(header, fmt.Sprintln("panic:", problem))
		} else if !hasReturned {
			h.failures = withFailure(h.failures, path, "ended its goroutine, as t.Fatal does", string(debug.Stack()))
		}
	}()
	handler.ServeHTTP(response, request)
	hasReturned = true
}

func withFailure(failures []handlerError, path, what, stack string) []handlerError {
	place := sourceLines(stack)
	for index := range failures {
		if failures[index].place == place {
			failures[index].Count++
			return failures
		}
	}
	// The server limits the size of a verdict's request.
	const longest = 4000
	if len(what) > longest {
		what = what[:longest] + "…"
	}
	return append(failures, handlerError{fmt.Sprintf("the handler of %s %s\n%s", path, what, stack), 1, place})
}

// errors returns the failures so far, and where each running handler is.
func (h *handlers) errors() []handlerError {
	h.lock.Lock()
	defer h.lock.Unlock()
	all := append([]handlerError{}, h.failures...)
	for goroutine, path := range h.running {
		all = withFailure(all, path, "has not returned", stackOf(goroutine))
	}
	return all
}

// close cancels the contexts of running handlers. It waits only briefly, because a handler may never return.
func (h *handlers) close() {
	h.lock.Lock()
	for _, server := range h.servers {
		_ = server.Close()
	}
	h.lock.Unlock()
	for began := time.Now(); h.isBusy() && time.Since(began) < handlerGrace; {
		time.Sleep(time.Millisecond)
	}
}

func (h *handlers) isBusy() bool {
	h.lock.Lock()
	defer h.lock.Unlock()
	return len(h.running) > 0
}
