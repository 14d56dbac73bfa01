package scheduler0mock

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
)

// connection knows whether any of a handler's response has left the buffers of net/http.
type connection struct {
	*net.TCPConn
	hasResponded atomic.Bool
	isHandling   atomic.Bool
	// isSuccess says whether the response that has begun has a status below 400.
	isSuccess atomic.Bool
}

// accept tells the server that a handler is about to run. If a connection that the server has kept closes before that,
// the server sends the webhook again.
func (c *connection) accept() error {
	c.hasResponded.Store(false)
	c.isSuccess.Store(false)
	c.isHandling.Store(true)
	_, err := io.WriteString(c.TCPConn, "HTTP/1.1 102 Processing\r\n\r\n")
	return err
}

// Write gives up the connection if a response begins while its handler runs, because net/http would not read the next
// webhook before that handler returns.
func (c *connection) Write(content []byte) (int, error) {
	isInterim := bytes.HasPrefix(content, []byte("HTTP/1.1 1"))
	if isInterim || c.hasResponded.Swap(true) || !c.isHandling.Load() {
		return c.TCPConn.Write(content)
	}
	c.isSuccess.Store(bytes.Compare(content, []byte("HTTP/1.1 4")) < 0)
	if _, err := c.TCPConn.Write(bytes.Replace(content, []byte("\r\n"), []byte("\r\nConnection: close\r\n"), 1)); err != nil {
		return 0, err
	}
	return len(content), nil
}

// respondWithError sends a 500 in place of a response that is still buffered. A ResponseWriter cannot take one back.
func (c *connection) respondWithError(header http.Header, text string) {
	if c.hasResponded.Load() {
		return
	}
	header.Set("Content-Type", "text/plain; charset=utf-8")
	response := http.Response{
		StatusCode: http.StatusInternalServerError, ProtoMajor: 1, ProtoMinor: 1, Header: header, Close: true,
		Body: io.NopCloser(strings.NewReader(text)), ContentLength: int64(len(text)),
	}
	_ = response.Write(c.TCPConn) // The webhook fails without a response too.
	_ = c.CloseWrite()
}

type connectionListener struct{ net.Listener }

func (l connectionListener) Accept() (net.Conn, error) {
	accepted, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &connection{TCPConn: accepted.(*net.TCPConn)}, nil
}

type connectionKey struct{}

func withConnection(parent context.Context, accepted net.Conn) context.Context {
	return context.WithValue(parent, connectionKey{}, accepted)
}

func connectionOf(request *http.Request) *connection {
	return request.Context().Value(connectionKey{}).(*connection)
}
