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
	url, err := w.handlers.serve(handler, func(message string) {
		_ = w.control("POST", "test/handler-error", object{"message": message}, nil) // The world may have ended.
	})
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
	// running has each webhook that is being handled, by its goroutine.
	running  map[string]handling
	failures []handlerError
}

type handling struct {
	path       string
	connection *connection
}

// handlerError is the first failure at one place in the source, and the number of all failures there.
type handlerError struct {
	Text  string `json:"text"`
	Count int    `json:"count"`
	place string
}

// serve calls report with a panic that the webhook's response does not show.
func (h *handlers) serve(handler http.Handler, report func(string)) (url string, err error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	server := &http.Server{Handler: http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		h.call(handler, report, response, request)
	})}
	server.ConnContext = withConnection
	h.lock.Lock()
	defer h.lock.Unlock()
	if h.running == nil {
		h.running = map[string]handling{}
	}
	h.servers = append(h.servers, server)
	go func() { _ = server.Serve(connectionListener{listener}) }()
	return "http://" + listener.Addr().String(), nil
}

// call runs the handler. Every webhook passes through here.
func (h *handlers) call(handler http.Handler, report func(string), response http.ResponseWriter, request *http.Request) {
	goroutine, path, hasReturned := currentGoroutine(), request.URL.Path, false
	connection := connectionOf(request)
	if connection.accept() != nil {
		panic(http.ErrAbortHandler)
	}
	defer connection.isHandling.Store(false)
	// The handler sees the headers that a server at a URL gets.
	request.Header.Set("Connection", "close")
	h.lock.Lock()
	h.running[goroutine] = handling{path, connection}
	h.lock.Unlock()
	defer func() {
		problem := recover()
		if problem != nil && connection.isSuccess.Load() {
			report(shortened(fmt.Sprint("panic: ", problem)))
		}
		h.lock.Lock()
		defer h.lock.Unlock()
		delete(h.running, goroutine)
		if problem != nil {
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
	return append(failures, handlerError{fmt.Sprintf("the handler of %s %s\n%s", path, shortened(what), stack), 1, place})
}

// shortened keeps a message within the server's limit on the size of a request.
func shortened(message string) string {
	const longest = 4000
	if len(message) > longest {
		return message[:longest] + "…"
	}
	return message
}

// errors returns the failures so far, and where each running handler is.
func (h *handlers) errors() []handlerError {
	h.lock.Lock()
	defer h.lock.Unlock()
	all := append([]handlerError{}, h.failures...)
	for goroutine, each := range h.running {
		all = withFailure(all, each.path, "has not returned", stackOf(goroutine))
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
	h.await(func(handling) bool { return true })
}

// awaitResponded waits for the handlers that work on after a successful response, because they may still panic.
func (h *handlers) awaitResponded() {
	h.await(func(each handling) bool { return each.connection.isSuccess.Load() })
}

func (h *handlers) await(counts func(handling) bool) {
	for began := time.Now(); h.isBusy(counts) && time.Since(began) < handlerGrace; {
		time.Sleep(time.Millisecond)
	}
}

func (h *handlers) isBusy(counts func(handling) bool) bool {
	h.lock.Lock()
	defer h.lock.Unlock()
	for _, each := range h.running {
		if counts(each) {
			return true
		}
	}
	return false
}
